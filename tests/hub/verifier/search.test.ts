import assert from "node:assert/strict";
import { test } from "node:test";
import { search } from "../../../hub/client/verifier/search.ts";

const MINE = "01ABCDDFGH10JKMNPQRS";
const BOX = [MINE, "TVWXYZ23456789TVWXYZ"];

test("case, spaces, letters that look like digits and a Telex đ are forgiven", () => {
  for (const typed of [" oIab cddf-ghlO jkmn pqrs\n", "01ab cđf gh10 jkmn pqrs"]) assert.deepEqual(search(BOX, typed), { outcome: "found", listed: [MINE] });
});

test("a part of a tracker is not called found", () => {
  assert.deepEqual(search(BOX, MINE.slice(0, -1)), { outcome: "partial", listed: [MINE] });
});

test("a slip is offered the near tracker, which is not called found", () => {
  for (const typed of [MINE.replace("B", "8"), MINE.replace("G", ""), MINE.replace("JK", "KJ"), `${MINE}S`]) {
    assert.deepEqual(search(BOX, typed), { outcome: "near", listed: [MINE] });
  }
});

test("another code is missing, and no code is no search", () => {
  assert.deepEqual(search(BOX, "5".repeat(20)), { outcome: "missing", listed: [] });
  assert.equal(search(BOX, " ").outcome, "all");
});
