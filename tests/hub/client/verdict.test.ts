// A verdict says what was decided, and its share names the base of the vote's own rule.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { ResultShape, RuleShape, SubjectShape } from "../../../hub/client/protocol.ts";
import { shareText, verdictText } from "../../../hub/client/verdict.ts";

const title = "Thông qua dự thảo Nghị quyết về học phí";

test("only a vote on the resolution itself is called a resolution", () => {
  const said = (about?: SubjectShape): string => verdictText({ title, ...(about ? { about } : {}) }, true);
  assert.equal(said(), "THÔNG QUA NGHỊ QUYẾT");
  assert.equal(said({ kind: "whole", of: "7" }), "THÔNG QUA NGHỊ QUYẾT");
  assert.equal(said({ kind: "amendment", of: "7" }), "THÔNG QUA SỬA ĐỔI");
  assert.equal(said({ kind: "issue", of: "7", part: "1" }), "THÔNG QUA VẤN ĐỀ");
  assert.equal(said({ kind: "procedure" }), "THÔNG QUA VỀ THỦ TỤC");
  assert.equal(said({ kind: "procedure", part: "candidates" }), "THÔNG QUA DANH SÁCH");
  assert.equal(said({ kind: "agenda" }), "THÔNG QUA CHƯƠNG TRÌNH");
});

test("a question of no known kind gets the bare verdict", () => {
  assert.equal(verdictText({ title: "Có đưa dự thảo Nghị quyết vào chương trình không" }, false), "KHÔNG THÔNG QUA");
});

test("the share is of those whom the rule counts", () => {
  const result = { base: 80 } as ResultShape;
  const rule = { base: "present" } as RuleShape;
  assert.match(shareText({ title, rule }, result, 60), /75,00\s% số 80 đại biểu có mặt/u);
});
