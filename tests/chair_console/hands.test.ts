// When the desk proposes a show of hands. Four of five are present, and the chair has the desk.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Facts } from "../../chair_console/src/facts.ts";
import { proposesHands, withProposedForm } from "../../chair_console/src/hands.ts";
import { nextAct } from "../../chair_console/src/next-act.ts";
import type { Form } from "../../hub/client/protocol.ts";
import { NINE, moment as anyMoment, vote } from "./moments.ts";

function tablets(...people: string[]): Facts["screens"] {
  return Object.fromEntries(
    ["A1", ...people].map((person) => [
      person,
      { person, kind: person === "A1" ? "desk" : "tablet", link: "good", since: NINE },
    ]),
  );
}

function moment(more: Partial<Facts>): Facts {
  return anyMoment({ screens: tablets(), ...more });
}

const screens = tablets("A2", "A3");

function after(...forms: Form[]): Facts["votes"] {
  return {
    order: forms,
    votes: Object.fromEntries(
      forms.map((form) => [form, { id: form, title: "Phí", form, stage: "declared", at: NINE }]),
    ),
  };
}

test("only the devices of those present count, also sleeping ones", () => {
  assert.equal(proposesHands(moment({ screens: tablets("A2", "A5") })), true);
  assert.equal(proposesHands(moment({ screens })), false);
  assert.equal(proposesHands(moment({ lost: { A2: NINE, A3: NINE } })), false);
});

test("a show of hands is remembered while somebody has no device", () => {
  assert.equal(proposesHands(moment({ screens, votes: after("named", "hands", "paper") })), true);
  assert.equal(proposesHands(moment({ screens, votes: after("hands", "named") })), false);
  assert.equal(proposesHands(moment({ screens: tablets("A2", "A3", "A4"), votes: after("hands") })), false);
});

test("a named vote is repeated by hands, and a secret one never", () => {
  const repeat = { do: "RepeatVote", vote: "v1" } as const;
  const byHands = {
    do: "PrepareVote",
    title: "Nghị quyết",
    form: "hands",
    rule: "majority_of_total",
    repeats: "v1",
    item: "2",
  };
  assert.deepEqual(withProposedForm(moment({ vote: vote("annulled") }), repeat), byHands);
  assert.deepEqual(withProposedForm(moment({ vote: vote("annulled", { form: "secret" }) }), repeat), repeat);
});

test("the desk warns before a vote that its devices cannot pass", () => {
  assert.deepEqual(nextAct(moment({ vote: vote("prepared") }))?.bold, ["desk.few_devices", { count: 1, present: 4 }]);
  assert.deepEqual(nextAct(moment({ vote: vote("prepared"), screens }))?.bold, ["desk.quorum_can_open"]);
});

test("a result is declared if enough could vote, if devices are unknown, or if the chair insists", () => {
  const closed = moment({ vote: vote("closed", { pressed: 1 }) });
  assert.equal(nextAct(closed)?.act, "step:hands:v1");
  for (const change of [
    { screens },
    { screens: {} },
    { connectionsUnknown: true },
    { vote: vote("closed", { pressed: 3 }) },
    { passedOver: new Set(["step:hands:v1"]) },
  ]) {
    assert.equal(nextAct({ ...closed, ...change })?.act, "declare:v1");
  }
});
