// Every result has its sentence, and what the desk says around a vote is true.
import assert from "node:assert/strict";
import { test } from "node:test";
import { aloud, councilOf, bareTitle } from "../../chair_console/src/aloud.ts";
import { ballotTitle } from "../../chair_console/src/ballot-title.ts";
import type { Facts } from "../../chair_console/src/facts.ts";
import { listOf } from "../../chair_console/src/lists.ts";
import { whoSees } from "../../chair_console/src/middle.ts";
import { nextAct } from "../../chair_console/src/next-act.ts";
import { withRepeatReason } from "../../chair_console/src/repeating.ts";
import { waysOn } from "../../chair_console/src/ways-on.ts";
import type { ElectionsPart, ProceedingsPart, SheetShape, VotePart } from "../../hub/client/protocol.ts";
import { voteClock } from "../../hub/client/figures.ts";
import { NINE, SECOND, moment, session, vote } from "./moments.ts";

const TALLY = { in_favour: 3, against: 0, abstain: 0, not_voted: 0, invalid: 1 };
const FIGURES = "Có 3 đại biểu tán thành, bằng 60,00 % tổng số đại biểu Hội đồng nhân dân tỉnh";

function said(passed: boolean, more: Partial<VotePart> = {}, facts: Partial<Facts> = {}): string {
  const result = { passed, needed: 3, base: 5, percent_total: 0, percent_present: 0, digest: "" };
  const words = aloud(moment(facts), vote("declared", { title: "Thông qua dự thảo Nghị quyết về học phí.", tally: TALLY, result, ...more }));
  return [words?.opening, ...words?.list ?? [], ...words?.closing ?? []].join(" | ").replace(/\s/gu, " ");
}

test("one draft, adopted or not, by the usual rule or another; an invalid ballot moves no share", () => {
  assert.equal(said(true), `${FIGURES}. Như vậy, Hội đồng nhân dân tỉnh đã thông qua Nghị quyết về học phí.`);
  assert.match(said(false, { tally: { ...TALLY, in_favour: 2, against: 1 } }), /40,00 %.*, chưa đạt quá nửa\. Như vậy, Nghị quyết về học phí không được thông qua\.$/u);
  assert.match(said(false, { needed: 4, rule: { id: "two_thirds_of_total", citation: "", base: "total" } }), /chưa đạt yêu cầu ít nhất hai phần ba tổng số đại biểu \(cần 4 đại biểu\)/u);
  assert.match(said(true, { base: 4, rule: { id: "own", name: "Quá nửa số có mặt", citation: "", base: "present" } }), /75,00 % số đại biểu Hội đồng nhân dân tỉnh có mặt, đạt/u);
  assert.equal(said(true, { stage: "closed" }), "");
});

test("a council is called by its own level, a draft by its own title", () => {
  const called = (council: string): string => councilOf(moment({ session: session("open", { council }) })).replace("Hội đồng nhân dân", "");
  assert.deepEqual(["HĐND xã Con Cuông, tỉnh Nghệ An", "HỘI ĐỒNG NHÂN DÂN THÀNH PHỐ HUẾ", "HĐND TP. Huế", "HĐND đặc khu Côn Đảo", ""].map(called), [" xã", " thành phố", " thành phố", " đặc khu", ""]);
  assert.equal(bareTitle("Thông qua dự thảo Nghị quyết thông qua danh mục"), "Nghị quyết thông qua danh mục");
});

test("an issue, an amendment, procedure and the programme adopt no resolution", () => {
  const proceedings: ProceedingsPart = {
    series: { s: { id: "s", kind: "issues", title: "", outcome: "waiting", parts: { 1: { id: "1", title: "Mức chi", outcome: "adopted" } }, order: ["1"] } }, series_order: ["s"],
    amendments: { a: { id: "a", item: "2", text: "Bỏ Điều 3", place: "", outcome: "rejected" } }, amendments_order: ["a"],
  };
  assert.match(said(true, { title: "Mức chi", about: { kind: "issue", of: "s", part: "1" } }, { proceedings }), /nhất trí nội dung “Mức chi” trong dự thảo Nội dung 2\.$/u);
  assert.match(said(false, { title: "Bỏ Điều 3", about: { kind: "amendment", of: "a" } }, { proceedings }), /không tán thành nội dung sửa đổi “Bỏ Điều 3”/u);
  assert.match(said(true, { title: "Kéo dài phiên họp", about: { kind: "procedure" } }), /nhất trí kéo dài phiên họp\.$/u);
  assert.match(said(true, { about: { kind: "agenda" } }), /nhất trí thông qua Chương trình kỳ họp\.$/u);
  const version = { number: 2, at: NINE, by: "A1", vote: "v1", items: 4, voted: [{ kind: "added", item: "9", title: "Tờ trình về đê điều", number: 4 }] };
  const versions = { versions: { 2: version }, order: ["2"], proposals: {}, proposals_order: [], since: [], changes_by: "vote" };
  assert.match(said(true, { about: { kind: "agenda", of: "p" } }, { versions }), /như sau: \| Thêm mục 4: Tờ trình về đê điều$/u);
});

test("an election names who is elected, who is tied and what stays vacant", () => {
  const sheet: SheetShape = {
    kind: "election", style: "tick", by_line: false, none_counts: false, base: "total", marks: ["chosen", "not_chosen"], letters: "yx",
    parts: [{ id: "p", name: "Phó Chủ tịch", seats: 2 }], lines: ["An", "Bình", "Lê Thị Chi"].map((name) => ({ name, person: name, posts: "", part: "p" })),
  };
  const listed = (name: string, sex: "male" | "female") => ({ [name]: { id: name, name, sex, mandate: true, title: "", room: "hall" } });
  const people = { people: { ...listed("An", "female"), ...listed("Bình", "male") }, order: [], groups: {} };
  const lines = ([[4, "elected"], [3, "tied"], [3, "tied"]] as const).map(([chosen, outcome]) => ({ counts: { chosen }, percent: { chosen: chosen * 2000 }, outcome }));
  const words = said(true, { sheet, sheet_result: { issued: 5, returned: 5, valid: 5, invalid: 0, of: 5, total: 5, lines } }, { people });
  assert.match(words, /Bà An, ứng cử chức vụ Phó Chủ tịch: 4 phiếu đồng ý \(80,00 %\)/u);
  assert.match(words, /đã bầu bà An giữ chức vụ Phó Chủ tịch\. \| Ông Bình, ông \(bà\) Lê Thị Chi có số phiếu bằng nhau\. \| .* còn 1 người/u);
  const byAge = lines.map((line, row) => ({ ...line, outcome: row < 2 ? "elected" : "younger" }));
  const settled = said(true, { sheet, sheet_result: { issued: 5, returned: 5, valid: 5, invalid: 0, of: 5, total: 5, lines: byAge } }, { people });
  assert.match(settled, /đã bầu bà An, ông Bình giữ chức vụ Phó Chủ tịch\. \| Ông \(bà\) Lê Thị Chi bằng phiếu với người trúng cử nhưng ít tuổi hơn/u);
  const withoutMajority = (...votes: number[]): string => {
    const short = votes.map((chosen) => ({ counts: { chosen }, percent: { chosen: chosen * 2000 }, outcome: chosen > 2 ? "elected" : "not_reached" }));
    return said(true, { sheet, sheet_result: { issued: 5, returned: 5, valid: 5, invalid: 0, of: 5, total: 5, lines: short } }, { people });
  };
  assert.match(withoutMajority(4, 2, 2), /Ông Bình, ông \(bà\) Lê Thị Chi có số phiếu bằng nhau nhưng đều không quá nửa.*không xét theo tuổi/u);
  assert.doesNotMatch(withoutMajority(4, 2, 1), /bằng nhau/u);
});

test("a further round is titled by the seats that are left", () => {
  const post = { id: "p", name: "Ủy viên UBND tỉnh", seats: 2, proposer: "", approved_by: "", delegates_only: false };
  const titled = (free: number): string => ballotTitle({ title: "Bầu bổ sung 02 Ủy viên", posts: [{ ...post, free }] });
  assert.deepEqual([titled(2), titled(1)], ["Bầu bổ sung 02 Ủy viên", "Bầu tiếp 01 Ủy viên UBND tỉnh"]);
});

test("figures are called the desk's alone only when they are", () => {
  const sees = (more: Partial<VotePart>, onWall = true): string => {
    const closed = vote("closed", { tally: TALLY, ...more });
    return whoSees(moment(onWall ? { scene: { kind: "vote", follow: true, style: "bars", text: "", vote: closed } } : {}), closed)[0];
  };
  for (const visibility of ["live", "after_close"] as const) assert.equal(sees({ visibility }), "desk.wall_shows_figures");
  for (const form of ["secret", "hands", "paper"] as const) assert.equal(sees({ form }), "desk.only_desk_sees");
  assert.deepEqual([sees({ visibility: "when_declared" }), sees({}, false)], ["desk.only_desk_sees", "desk.figures_not_hidden"]);
});

test("the clock of a halted vote shows the time it goes on with, and the wait is no voting time", () => {
  const opened_at = NINE - 300 * SECOND;
  assert.equal(voteClock(vote("open", { opened_at, interrupted_at: NINE, halt: { at: NINE, seconds: 12, missing: 1 } }))?.left(NINE), 12_000);
  assert.equal(voteClock(vote("open", { opened_at, continued_at: NINE, closes_at: NINE + 12 * SECOND }))?.total, 30_000);
});

test("a halted vote calls nobody silent and is not declared; hands are no secret", () => {
  const [waiting] = listOf(moment({ vote: vote("open", { interrupted_at: NINE, roll: ["A1"], voted: {} }) }), "interrupted")?.groups ?? [];
  assert.deepEqual([waiting?.title, waiting?.rows[0]?.facts[1]], [["desk.not_pressed"], ["desk.ballot_halted"]]);
  const mode = (missing: number): unknown => nextAct(moment({ vote: vote("closed", { halt: { at: NINE, seconds: 12, missing } }) }))?.mode;
  assert.deepEqual([mode(1), mode(0)], ["locked", "now"]);
  assert.equal(listOf(moment({ vote: vote("open", { form: "hands" }) }), "open")?.foot, undefined);
});

const EARLIER = { order: ["v0"], votes: { v0: { id: "v0", title: "Chung", form: "named", stage: "declared", at: NINE } } } as const;
const TEXTS = [{ item: "2", version: 7, number: 3 }];

test("a repeat names its version and what it replaces", () => {
  assert.match(said(true, { texts: TEXTS, replaces: ["v0"] }, { votes: EARLIER }), /học phí \(dự thảo lần 3\)\. \| Kết quả này thay thế kết quả đã công bố lúc 09:00/u);
  const f = moment({ votes: EARLIER, vote: vote("prepared", { replaces: ["v0"], standing: { v0: { at: NINE, items: ["2"] } } }) });
  const act = { mode: "now", act: "open", label: "", small: ["desk.next_step"], bold: ["desk.next_step"], does: { command: { do: "OpenVote", vote: "v1" } } } as const;
  assert.match(JSON.stringify(withRepeatReason(f, act)), /Kết quả hiện có của “Nội dung 2”/u);
});

test("an annulment names the result that stands, and leaves nothing for later", () => {
  const standing = { v0: { at: NINE, texts: TEXTS, passed: false, in_favour: 2, base: 5 } };
  assert.match(said(true, { stage: "annulled", declared_at: NINE, reason: "Nhầm", standing }), /Lý do: Nhầm\. .* vẫn có giá trị: Dự thảo lần 3 không được thông qua \(2\/5 tán thành\)\.$/u);
  const leaves = (more: Partial<VotePart>): boolean => waysOn(moment(), vote("annulled", more)).some(({ label }) => label[0] === "desk.way.leave");
  assert.deepEqual([leaves({}), leaves({ standing })], [true, false]);
});

test("the list of candidates is read with honorifics", () => {
  const election = { posts: [{ id: "p", name: "Ủy viên", seats: 1 }], order: ["c"], candidates: { c: { post: "p", name: "Lê Hà" } } };
  const elections = { elections: { e: election } } as unknown as ElectionsPart;
  assert.match(said(true, { about: { kind: "procedure", part: "candidates", of: "e" } }, { elections }), /: ông \(bà\) Lê Hà$/u);
});
