import assert from "node:assert/strict";
import { test } from "node:test";
import { rangeOfWord, wordAtCursor } from "../../../../hub/client/office/transcript-cursor.ts";

const STORED = "xã ký, “xã” xác nhận xã.";

test("the cursor finds its word before, inside and after an edit", () => {
  const typed = "xã đã ký tên, “xã” xác nhận xã.";
  const cursors = [1, 4, typed.indexOf("xác") + 1, typed.length];
  assert.deepEqual(
    cursors.map((cursor) => wordAtCursor(STORED, typed, cursor)),
    [0, 1, 3, 5],
  );
});

test("a word is selected without its punctuation, also after an edit", () => {
  assert.deepEqual(rangeOfWord(STORED, STORED, 2), [8, 10]);
  assert.deepEqual(rangeOfWord("a b a b", "c c a b a b", 3), [10, 11]);
  assert.equal(rangeOfWord(STORED, "xã", 1), null);
});
