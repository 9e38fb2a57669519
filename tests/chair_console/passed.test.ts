// For how long a suggestion stays passed over.
import assert from "node:assert/strict";
import { test } from "node:test";
import { signal } from "@preact/signals";
import { createPassed } from "../../chair_console/src/passed.ts";

test("a vote that was passed over is offered again when its item returns", () => {
  const underWay = signal<string | undefined>(undefined);
  const passed = createPassed(underWay);
  passed.add("check_in");
  underWay.value = "1";
  passed.add("vote:1");
  underWay.value = undefined;
  underWay.value = "2";
  assert.deepEqual([...passed.steps.value], ["check_in", "vote:1"]);
  underWay.value = "1";
  assert.deepEqual([...passed.steps.value], ["check_in"]);
});
