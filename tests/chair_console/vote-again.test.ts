// What the desk says when a vote has not reached everybody. Four of five are present, and three votes are needed.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Facts } from "../../chair_console/src/facts.ts";
import { listOf } from "../../chair_console/src/lists.ts";
import { nextAct } from "../../chair_console/src/next-act.ts";
import { legendOf } from "../../chair_console/src/seats.ts";
import { countsSeen } from "../../hub/client/figures.ts";
import { apart, everybody } from "../../hub/client/parts/bars.ts";
import type { VotePart } from "../../hub/client/protocol.ts";
import { NINE, moment, vote } from "./moments.ts";

const TALLY = { in_favour: 2, against: 0, abstain: 0, not_voted: 2 };
const CUT_OFF = vote("closed", {
  tally: TALLY,
  pressed: 2,
  roll: ["A1", "A2", "A3", "A4"],
  voted: { A1: 1, A2: 1 },
  unreached: { cut_off: 1 },
  unreached_people: { A4: "cut_off" },
  unreached_decide: true,
});
const NOBODY = vote("closed", { tally: { ...TALLY, in_favour: 0, not_voted: 4 } });
const NO_SHEETS = vote("closed", {
  form: "secret",
  sheet_result: { issued: 4, returned: 0, valid: 0, invalid: 0, of: 5, total: 5, lines: [] },
});

function question(f: Facts) {
  const does = nextAct(f)?.does;
  assert.ok(does && "open" in does && does.open.is === "ask");
  return does.open.asking;
}

function reasonOf(closed: VotePart): string {
  const command = question(moment({ vote: closed })).run("");
  assert.ok(command.do === "AnnulVote");
  return command.reason;
}

test("gold annuls and repeats if those not reached could decide, or nobody voted", () => {
  assert.deepEqual([CUT_OFF, NOBODY, NO_SHEETS].map(reasonOf), [
    "Số đại biểu mất liên lạc với hội trường có thể làm thay đổi kết quả",
    "Không có ai biểu quyết",
    "Không có ai biểu quyết",
  ]);
  assert.deepEqual(question(moment({ vote: CUT_OFF })).after, [{ do: "RepeatVote", vote: "v1" }]);
});

test("gold declares if they could not decide", () => {
  const act = nextAct(moment({ vote: vote("closed", { tally: TALLY, unreached: { cut_off: 1 } }) }));
  assert.deepEqual([act?.act, act?.mode], ["declare:v1", "now"]);
});

test("once an offer to vote again is skipped, gold declares and keeps the warning", () => {
  for (const step of ["step:again:v1", "step:hands:v1"]) {
    const act = nextAct(moment({ vote: CUT_OFF, passedOver: new Set([step]) }));
    assert.deepEqual([act?.act, act?.mode, act?.bold], ["declare:v1", "now", ["desk.again.unreached", { count: 1 }]]);
  }
});

function repeating(reason: string): Facts {
  const v0 = { id: "v0", title: "", form: "named", stage: "annulled", at: NINE, reason } as const;
  return moment({ vote: { ...CUT_OFF, repeats: "v0" }, votes: { order: ["v0"], votes: { v0 } } });
}

test("if a repeat fails for the same reason, gold declares when held", () => {
  const act = nextAct(repeating(reasonOf(CUT_OFF)));
  assert.deepEqual([act?.act, act?.mode], ["declare:v1", "allowed"]);
  assert.equal(nextAct(repeating("Nhầm nội dung"))?.act, "step:again:v1");
});

test("a spoken choice that waits for its second person comes first", () => {
  const corrections = { c1: { id: "c1", person: "A4", choice: "for", reason: "Mạng", entered_by: "K" } } as const;
  assert.equal(nextAct(moment({ vote: { ...CUT_OFF, corrections } }))?.mode, "locked");
});

test("the counts and the list keep them apart from those who declined", () => {
  const counts = countsSeen(CUT_OFF);
  assert.ok(counts);
  assert.deepEqual(apart(counts), [
    { word: "words.silent", count: 1 },
    { word: "words.unreached.cut_off", count: 1 },
    { word: "words.absent", count: 1 },
  ]);
  assert.equal(everybody(counts), 5);
  const groups = listOf(moment({ vote: CUT_OFF }), "closed")?.groups ?? [];
  assert.deepEqual(
    groups.map(({ title, rows }) => [title[0], rows.map(({ person }) => person)]),
    [
      ["words.unreached.cut_off", ["A4"]],
      ["words.silent", ["A3"]],
    ],
  );
});

test("a desk that does not know who is connected says so", () => {
  const f = moment({ vote: vote("open", { voted: {}, closes_at: NINE }), connectionsUnknown: true });
  assert.deepEqual(nextAct(f)?.small, ["desk.connections_unknown"]);
  assert.equal(legendOf(f, "open").find(({ state }) => state.kind === "lost")?.count, "không rõ");
});

test("only a connection that is known to be lost is marked so", () => {
  const leads = (["cut_off", "maybe_cut_off"] as const).map((why) => {
    const f = moment({ vote: { ...CUT_OFF, unreached_people: { A4: why } } });
    return listOf(f, "closed")?.groups[0]?.rows[0]?.lead;
  });
  assert.deepEqual(leads, [{ icon: "lost", loss: true }, { seat: "silent" }]);
});
