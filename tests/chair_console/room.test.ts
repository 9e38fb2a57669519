// The desk of a group's room speaks of the group, not of the council.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Facts } from "../../chair_console/src/facts.ts";
import { nextAct } from "../../chair_console/src/next-act.ts";
import { chairWord, rollOf } from "../../chair_console/src/room.ts";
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
