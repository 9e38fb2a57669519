// After a closed time the gold key says what it would make public; in one it calls nobody who is shut out.
import assert from "node:assert/strict";
import { test } from "node:test";
import { nextAct } from "../../chair_console/src/next-act.ts";
import { floor, moment, request, vote } from "./moments.ts";

test("a vote that the wall does not know of is opened by holding, and declared with a word", () => {
  const [prepared, closed] = [vote("prepared"), vote("closed", { tally: { in_favour: 3, against: 0, abstain: 0, not_voted: 0 } })];
  const unknown = nextAct(moment({ vote: prepared, wall: { hidden: false } }));
  assert.deepEqual([unknown?.mode, unknown?.bold], ["allowed", ["desk.makes_public"]]);
  for (const wall of [{ hidden: true }, { hidden: false, vote: prepared.id }]) {
    assert.deepEqual(nextAct(moment({ vote: prepared, wall })), nextAct(moment({ vote: prepared })));
  }
  assert.deepEqual(nextAct(moment({ vote: closed, wall: { hidden: false } }))?.bold, ["desk.result_stays_private"]);
});

test("whoever is shut out keeps their place and is not called", () => {
  const [afar, here] = [{ ...request("7", "A2"), shut_out: true }, request("8", "A3")];
  const next = nextAct(moment({ floor: floor([afar, here]) }));
  assert.deepEqual([next?.act, next?.number], ["floor:8", 1]);
  assert.equal(nextAct(moment({ floor: floor([afar]) }))?.act.startsWith("start:"), true);
});
