// A verdict says what was decided, and its share names the base of the vote's own rule.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { AgendaPart, ResultShape, RuleShape, VoteKind, VotePart } from "../../../hub/client/protocol.ts";
import { plainVerdict, shareText, verdictLine, verdictText } from "../../../hub/client/verdict.ts";

test("a verdict names the kind that the hub has given the vote", () => {
  const said = (kind: VoteKind): string => verdictText({ kind }, true);
  assert.equal(said("resolution"), "THÔNG QUA NGHỊ QUYẾT");
  assert.equal(said("confirmation"), "THÔNG QUA NGHỊ QUYẾT XÁC NHẬN");
  assert.equal(said("amendment"), "THÔNG QUA SỬA ĐỔI");
  assert.equal(said("issue"), "THÔNG QUA VẤN ĐỀ");
  assert.equal(said("procedure"), "THÔNG QUA VỀ THỦ TỤC");
  assert.equal(said("candidates"), "THÔNG QUA DANH SÁCH");
  assert.equal(said("agenda"), "THÔNG QUA CHƯƠNG TRÌNH");
});

test("a question of no known kind gets the bare verdict", () => {
  assert.equal(verdictText({ kind: "other" }, false), "KHÔNG THÔNG QUA");
});

test("the share is of those whom the rule counts", () => {
  const result = { base: 80 } as ResultShape;
  const rule = { base: "present" } as RuleShape;
  assert.match(shareText({ rule }, result, 60), /75,00\s% số 80 đại biểu có mặt/u);
});

test("away from its vote a verdict names its item and its kind", () => {
  const agenda = { order: ["a", "b", "c"], items: {} } as unknown as AgendaPart;
  const vote = {
    title: "Giảm phí",
    item: "c",
    stage: "declared",
    kind: "amendment",
    about: { kind: "amendment" },
    result: { passed: true },
  } as VotePart;
  assert.equal(verdictLine(agenda, vote), "Mục 3 · THÔNG QUA SỬA ĐỔI");
  assert.equal(
    verdictLine(agenda, { ...vote, kind: "procedure", about: { kind: "procedure" } }),
    "THÔNG QUA VỀ THỦ TỤC",
  );
  assert.equal(verdictLine(agenda, { ...vote, stage: "annulled" }), "Mục 3 · ĐÃ HỦY BIỂU QUYẾT");
  assert.equal(verdictLine(agenda, { ...vote, stage: "closed" }), undefined);
  assert.equal(plainVerdict(vote, false), "Không thông qua sửa đổi");
});
