// After a loss of events the desk says what is missing, and never that nothing needs doing.
import assert from "node:assert/strict";
import { test } from "node:test";
import { lossAct, lossReport } from "../../chair_console/src/loss.ts";
import { nextAct } from "../../chair_console/src/next-act.ts";
import { told } from "../../chair_console/src/words.ts";
import type { LossShape, LostVoteShape, VotesPart } from "../../hub/client/protocol.ts";
import { DESK, NINE, moment } from "./moments.ts";

function lossOf(votes: LostVoteShape[], changes: Partial<LossShape> = {}): LossShape {
  return { number: 9, until: NINE, restored: false, certain: true, votes, ...changes };
}

function lines(loss: LossShape, votes?: VotesPart): string[] {
  return lossReport(loss, votes).lines.map((line) => `${told(line.title)}: ${line.facts.map(told).join("; ")}`);
}

const GONE: LostVoteShape = {
  effect: "held",
  title: "A",
  stage: "declared",
  passed: true,
  ballots: 3,
  may_continue: false,
};

test("each vote is told with its result, its ballots and what follows", () => {
  assert.deepEqual(lines(lossOf([GONE, { effect: "annulled", ballots: 0 }])), [
    "A: mất kết quả đã công bố là THÔNG QUA; mất 3 phiếu; sẽ bị hủy, cần biểu quyết lại",
    "Một biểu quyết trong phiên họp kín: đã hủy để giữ bí mật lá phiếu, cần bỏ phiếu lại",
  ]);
});

test("an annulled attempt is not called restored, and an empty box is named", () => {
  const first: LostVoteShape = { effect: "restored", title: "A", stage: "annulled", ballots: 0 };
  const second: LostVoteShape = { ...first, stage: "declared", passed: true, vote: "2", unboxed: true };
  const votes = { votes: { 2: { repeats: "1" } } } as unknown as VotesPart;
  assert.deepEqual(lines(lossOf([first, second]), votes), [
    "A: vẫn bị hủy",
    "A (lượt 2): đã khôi phục; giữ kết quả THÔNG QUA; phiếu kín không còn để kiểm lại",
  ]);
  const partly = lossOf([{ effect: "annulled", title: "A", ballots: 59 }], { restored: true });
  assert.match(told(lossReport(partly).headline), /chỉ khôi phục được một phần/u);
});

test("what is unknown is said to be unknown", () => {
  const loss = lossOf([{ effect: "held", title: "A", ballots: 0, may_continue: true }], { certain: false });
  assert.match(lines(loss)[0] ?? "", /không rõ có mất phiếu/u);
  assert.match(lossReport(loss).notes.map(told).join(" "), /Không rõ còn phiếu hay kết quả nào khác/u);
});

test("ballots that were put back are not called missing", () => {
  const loss = lossOf([{ effect: "held", title: "A", stage: "open", ballots: 0, may_continue: true }], {
    restored: true,
  });
  assert.deepEqual(lines(loss), ["A: sẽ tiếp tục với số phiếu hiện có"]);
});

test("many restored votes leave room for the one that needs attention", () => {
  const restored = ["1", "2", "3", "4", "5"].map((title): LostVoteShape => ({ effect: "restored", title, ballots: 0 }));
  const titles = lossReport(lossOf([...restored, GONE])).lines.map((line) => line.title);
  assert.deepEqual(titles, ["A", "3", "4", "5"]);
});

test("gold goes on from the loss, but not over a running vote", () => {
  const facts = moment({ desk: { ...DESK, loss: lossOf([GONE]) } });
  assert.deepEqual(nextAct(facts)?.does, { command: { do: "AcceptLoss", number: 9, annul: false } });
  assert.deepEqual(nextAct(facts)?.label, ["desk.loss_accept_annul"]);
  assert.equal(lossAct(facts, "open"), undefined);
});
