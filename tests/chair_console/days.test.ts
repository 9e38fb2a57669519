import assert from "node:assert/strict";
import { test } from "node:test";
import { isoDay } from "../../chair_console/src/days.ts";

test("a day is read day first, however it is parted", () => {
  for (const typed of ["6/2/2026", " 06.02.2026 ", "06022026", "6 - 2 - 2026", "2026-02-06"]) assert.equal(isoDay(typed), "2026-02-06", typed);
});

test("what is no day is not guessed", () => {
  for (const typed of ["", "12/26/2026", "31/02/2026", "6/2/26", "122026-02-06", "mai"]) assert.equal(isoDay(typed), undefined, typed);
});
