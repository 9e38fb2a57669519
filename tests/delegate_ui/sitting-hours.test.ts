/** The hours on the tablet's first screen. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { sittingHours } from "../../delegate_ui/src/sitting-hours.ts";

void test("only the hours that are known are named", () => {
  const day = "28/01/2027";
  assert.deepEqual(sittingHours("2027-01-28T07:30", "2027-01-28T11:00"), [
    "tablet.sitting_hours",
    { day, from: "07:30", to: "11:00" },
  ]);
  assert.deepEqual(sittingHours("2027-01-28T07:30", "2027-01-28"), ["tablet.sitting_from", { day, from: "07:30" }]);
  assert.deepEqual(sittingHours("2027-01-28", ""), ["tablet.sitting_day", { day }]);
});
