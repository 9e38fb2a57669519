// What the closing list says of the items that are left.
import assert from "node:assert/strict";
import { test } from "node:test";
import { endsSitting, leftOpen, openMatters } from "../../chair_console/src/closing.ts";
import { DESK, MINUTE, agenda, ahead, floor, item, moment, request } from "./moments.ts";

test("an item that was interrupted is told from one that never began", () => {
  const f = moment({ agenda: agenda([item("1", { used: 9 * MINUTE }), item("2")]), desk: { ...DESK, ahead: ahead({ items: ["1", "2"] }) } });
  assert.deepEqual(openMatters(f).map(({ state }) => state[0]), ["desk.left.interrupted", "desk.left.not_begun"]);
});

test("an item that is listed for its speakers is not finished with the sitting", () => {
  const quiet = moment({ agenda: agenda([item("1", { stage: "under_way" })], { under_way: "1" }) });
  const talking = { ...quiet, floor: floor([request("r1", "A3")]) };
  assert.deepEqual(openMatters(talking).map(({ state }) => state[0]), ["desk.left.talking"]);
  assert.deepEqual(endsSitting(talking, "B1"), { do: "CloseSitting", sitting: "B1", leave_waiting: true });
  assert.deepEqual(endsSitting(quiet, "B1"), { do: "CloseSitting", sitting: "B1" });
});

test("only a desk that is up to date says that no item is left", () => {
  const f = moment({ desk: { ...DESK, ahead: ahead() } });
  assert.deepEqual(leftOpen(f, openMatters(f)), ["desk.left.nothing"]);
  for (const blind of [{ ...f, fresh: false }, { ...f, desk: undefined }]) {
    assert.deepEqual(leftOpen(blind, openMatters(blind)), ["desk.left.unknown"]);
  }
});
