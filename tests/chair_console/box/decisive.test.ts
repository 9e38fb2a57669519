// Delegates who got no ballot would also have raised the number of ballots returned.
import assert from "node:assert/strict";
import { test } from "node:test";
import { unissuedDecide } from "../../../chair_console/src/box/decisive.ts";
import type { VotePart } from "../../../hub/client/protocol.ts";

test("two missing ballots decide a threshold that they would move from 23 to 24", () => {
  const limits = [{ needed: 23, needed_with_unissued: 24 }];
  const decides = (low: number): boolean =>
    unissuedDecide({ unissued: 2, sheet_result: { limits, lines: [{ counts: { low } }] } } as unknown as VotePart);
  assert.deepEqual(
    [21, 22, 23, 24].map((low) => decides(low)),
    [false, true, true, false],
  );
});
