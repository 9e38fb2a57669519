// Opening the sitting and the vote on the programme with one button.
import assert from "node:assert/strict";
import { test } from "node:test";
import { nextAct } from "../../chair_console/src/next-act.ts";
import { DESK, ahead, moment, session, vote } from "./moments.ts";

const { rule } = vote("prepared");
const desk = {
  ...DESK,
  preparing: { ...DESK.preparing, rules: { [rule.id]: rule } },
  ahead: ahead({ opening_vote: "3" }),
};
const planned = moment({ session: session("planned"), desk });

test("after a question, it opens the very vote that it has prepared", () => {
  const does = nextAct(planned)?.does;
  assert.ok(does && "open" in does && does.open.is === "ask");
  const { run, after = [] } = does.open.asking;
  const commands = [run(""), ...after.map((next) => (typeof next === "function" ? next(17) : next))];
  assert.deepEqual(
    commands.map((command) => command.do),
    ["OpenSitting", "StartItem", "PrepareVote", "OpenVote"],
  );
  assert.deepEqual(commands[3], { do: "OpenVote", vote: "17" });
});

test("the sitting opens alone without the setting, without a quorum, or after skipping", () => {
  assert.ok(planned.attendance);
  const changes = [
    { desk: { ...desk, ahead: ahead() } },
    { attendance: { ...planned.attendance, present: 3, quorate: false } },
    { passedOver: new Set([nextAct(planned)?.act ?? ""]) },
  ];
  for (const change of changes) {
    assert.deepEqual(nextAct({ ...planned, ...change })?.does, { command: { do: "OpenSitting", sitting: "B1" } });
  }
});

test("it is locked at a clerk's desk", () => {
  assert.equal(nextAct(moment({ session: session("planned"), desk }, ["clerk"]))?.mode, "locked");
});
