// The desk of a group's room speaks of the group, not of the council.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Facts } from "../../chair_console/src/facts.ts";
import { nextAct } from "../../chair_console/src/next-act.ts";
import { phaseOf } from "../../chair_console/src/phase.ts";
import { chairWord, membersOf, rollOf } from "../../chair_console/src/room.ts";
import { legendOf } from "../../chair_console/src/seats.ts";
import type { SittingShape } from "../../hub/client/protocol.ts";
import { moment, session } from "./moments.ts";

function group(stage: SittingShape["stage"]): Facts {
  const rooms = { to1: { id: "to1", name: "Tổ 1", kind: "group", presiding: "A1" } };
  const groups = { rooms: {}, order: [], summaries: {}, summaries_order: [], places: { A1: "to1", A2: "to2", A5: "to1" } };
  return moment({ room: "to1", session: session(stage, { rooms }), groups });
}

test("a group counts its own members, needs no quorum and has its own chair", () => {
  assert.deepEqual(rollOf(group("open")), { present: 1, total: 2, note: ["desk.group_members"] });
  assert.deepEqual(rollOf(moment()), { present: 4, total: 5, quorate: true, note: ["desk.quorum", { needed: 4 }] });
  assert.deepEqual([chairWord(group("open")), chairWord(moment())], [["desk.group_chair"], ["desk.presides"]]);
});

test("a group's gold key neither opens, resumes nor closes the sitting", () => {
  const acts = (["planned", "suspended", "closed"] as const).map((stage) => nextAct(group(stage))?.act);
  assert.deepEqual(acts, ["await_hall", "await_hall", undefined]);
});

test("a group's desk shows and counts its own members, not the council's seats", () => {
  const f = group("open");
  assert.deepEqual(membersOf(f).map(({ id }) => id), ["A1", "A5"]);
  const counts = Object.fromEntries(legendOf(f, phaseOf(f)).map(({ state, count }) => [state.kind, count]));
  assert.deepEqual([counts["present"], counts["absent"]], [1, 1]);
});
