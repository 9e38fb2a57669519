// What the closing list says of the items that are left.
import assert from "node:assert/strict";
import { test } from "node:test";
import { openMatters } from "../../chair_console/src/closing.ts";
import { DESK, MINUTE, agenda, ahead, item, moment } from "./moments.ts";

test("an item that was interrupted is told from one that never began", () => {
  const f = moment({ agenda: agenda([item("1", { used: 9 * MINUTE }), item("2")]), desk: { ...DESK, ahead: ahead({ items: ["1", "2"] }) } });
  assert.deepEqual(openMatters(f).map(({ state }) => state[0]), ["desk.left.interrupted", "desk.left.not_begun"]);
});
