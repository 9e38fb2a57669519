// A verdict says what was decided, and its share names the base of the vote's own rule.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { AgendaPart, ResultShape, RuleShape, SubjectShape, VotePart } from "../../../hub/client/protocol.ts";
import { plainVerdict, shareText, verdictLine, verdictText } from "../../../hub/client/verdict.ts";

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

test("away from its vote a verdict names its item and its kind", () => {
  const agenda = { order: ["a", "b", "c"], items: {} } as unknown as AgendaPart;
  const vote = {
    title: "Giảm phí",
    item: "c",
    stage: "declared",
    about: { kind: "amendment" },
    result: { passed: true },
  } as VotePart;
  assert.equal(verdictLine(agenda, vote), "Mục 3 · THÔNG QUA SỬA ĐỔI");
  assert.equal(verdictLine(agenda, { ...vote, about: { kind: "procedure" } }), "THÔNG QUA VỀ THỦ TỤC");
  assert.equal(verdictLine(agenda, { ...vote, stage: "annulled" }), "Mục 3 · ĐÃ HỦY BIỂU QUYẾT");
  assert.equal(verdictLine(agenda, { ...vote, stage: "closed" }), undefined);
  assert.equal(plainVerdict(vote, false), "Không thông qua sửa đổi");
});
