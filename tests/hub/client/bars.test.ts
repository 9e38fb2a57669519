import assert from "node:assert/strict";
import { test } from "node:test";
import { everybody, place, present, sum } from "../../../hub/client/parts/bars.ts";

const ITEM_46 = { for: 61, against: 9, abstain: 7, silent: 3, absent: 5 };

test("nobody is missing: the five groups are everybody", () => {
  assert.equal(present(ITEM_46), 80);
  assert.equal(everybody(ITEM_46), 85);
  assert.equal(sum(ITEM_46), "61 + 9 + 7 + 3 + 5");
});

test("the mark stands at what was needed, never outside the scale", () => {
  assert.equal(place(43, 85), 50.59);
  assert.equal(place(90, 85), 100);
  assert.equal(place(1, 0), 0);
});

test("whom a closed sitting shuts out stands apart from the absent", () => {
  assert.equal(sum({ for: 60, against: 9, abstain: 5, silent: 0, absent: 11, shutOut: 6 }), "60 + 9 + 5 + 0 + 5 + 6");
});
