/** What a vote is about, in words. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { withPublicAmendments } from "../../../hub/client/adopted-amendments.ts";
import { matterOf } from "../../../hub/client/matter.ts";
import type { ProceedingsPart, SheetPartShape, SheetShape, VersionsPart } from "../../../hub/client/protocol.ts";
import { outcomeShort, postWord } from "../../../hub/client/sheet-words.ts";
import { VOTE } from "./scenes/hall.ts";

const SHEET: SheetShape = { kind: "election", style: "tick", by_line: false, none_counts: true, base: "returned", lines: [], marks: [], letters: "" };
const FIRST = { id: "ct", name: "Chủ tịch", seats: 1 };
const SECOND = { id: "pct", name: "Phó Chủ tịch", seats: 1, round: 2 };
const kindOf = (...parts: SheetPartShape[]): string | undefined => matterOf({}, { ...VOTE, sheet: { ...SHEET, parts } }).kind;

test("a second ballot says its round and the seats left; posts in different rounds each their own", () => {
  assert.deepEqual([kindOf(SECOND), kindOf(FIRST), kindOf(SECOND, FIRST)], ["Vòng 2, bầu 1 người", undefined, undefined]);
  assert.equal(postWord(SECOND), "Phó Chủ tịch, vòng 2: chọn một người");
});

test("a programme put anew names what has changed; a past vote is not given later changes", () => {
  const since = [{ kind: "added", item: "9", title: "Tờ trình", number: 5 }];
  const versions: VersionsPart = { versions: {}, order: [], proposals: {}, proposals_order: [], since, changes_by: "reason" };
  const vote = { ...VOTE, about: { kind: "agenda" } } as const;
  assert.deepEqual(matterOf({ versions }, vote).lines, [{ lead: "Thêm mục 5", text: "Tờ trình" }]);
  assert.deepEqual(matterOf({ versions }, { ...vote, stage: "declared", at: 1 }).lines, []);
});

test("a rating dismisses nobody: the dismissal is still to be submitted", () => {
  assert.match(outcomeShort("dismissal"), /trình miễn nhiệm/u);
});

test("in a common list an adopted amendment follows the drafts, and a closed one is not for the hall", () => {
  const parts = { a: { id: "a", title: "Phí", item: "1", outcome: "waiting" }, b: { id: "b", title: "Đất", item: "2", outcome: "waiting" } } as const;
  const proceedings: ProceedingsPart = {
    series: { s: { id: "s", kind: "consent", title: "Chung", outcome: "waiting", parts, order: ["a", "b"] } }, series_order: ["s"],
    amendments: { m: { id: "m", item: "1", place: "Điều 2", text: "25.000 đồng", outcome: "adopted" } }, amendments_order: ["m"],
  };
  const vote = { ...VOTE, about: { kind: "consent", of: "s" }, amendments: [{ id: "m", private: true }] } as const;
  const { kind, lines } = matterOf({ proceedings }, vote);
  assert.match(kind ?? "", /Kèm 1 sửa đổi đã thông qua/u);
  assert.deepEqual(lines.map(({ text }) => text), ["Phí", "Đất", "25.000 đồng"]);
  assert.equal(lines[2]?.lead, "Sửa đổi đã thông qua khi họp kín · Điều 2");
  assert.deepEqual(matterOf({ proceedings }, withPublicAmendments(vote)).lines.map(({ text }) => text), ["Phí", "Đất"]);
});
