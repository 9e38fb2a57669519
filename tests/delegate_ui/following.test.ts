// A note follows its own provision into another version, and never settles on another.
import assert from "node:assert/strict";
import { test } from "node:test";
import { anchorOf } from "../../delegate_ui/src/documents/notes/anchors.ts";
import { type Found, findAgain } from "../../delegate_ui/src/documents/notes/finding.ts";
import type { Anchor } from "../../delegate_ui/src/documents/notes/note.ts";
import { sectionsOf } from "../../delegate_ui/src/documents/notes/provisions.ts";
import type { Paragraph, Version } from "../../hub/client/documents/shelf.ts";

interface Printed {
  readonly pages: Paragraph[][];
  readonly outline: Version["outline"];
  /** The page and first word of each line. */
  readonly starts: { page: number; index: number }[];
}

function print(lines: readonly string[], linesAPage = 99): Printed {
  const pages: Paragraph[][] = [];
  const outline: Version["outline"][number][] = [];
  const starts = lines.map((line, at) => {
    if (at % linesAPage === 0) pages.push(at ? [[[String(pages.length + 1), 2000, 10, 40, 40]]] : []);
    const [own, page, y] = [pages.at(-1) ?? [], pages.length, 100 + (at % linesAPage) * 100];
    const index = own.flat().length;
    own.push(line.split(" ").map((word, place) => [word, place * 100, y, 90, 50]));
    if (line.startsWith("Điều")) outline.push({ title: line, page, y, level: 1 });
    return { page, index };
  });
  return { pages, outline, starts };
}

function mark({ pages, outline, starts }: Printed, line: number, from: number, to: number): Anchor {
  const { page, index } = starts[line] ?? assert.fail();
  return anchorOf({ page, paragraphs: pages[page - 1] ?? [], outline }, [index + from, index + to]);
}

function lineOf({ starts }: Printed, found: Found): number {
  const { page, index } = found.words[0] ?? assert.fail();
  return starts.findLastIndex((start) => start.page === page && start.index <= index);
}

/** Marks a whole line, and returns its line in the new version, with a star if it was changed. */
function follow(old: string[], line: number, next: string[], withdrawn = false): string {
  const [before, after] = [print(old), print(next)];
  const anchor = mark(before, line, 0, old[line]?.split(" ").length ?? 0);
  const found = findAgain(anchor, withdrawn ? undefined : sectionsOf(before.pages), sectionsOf(after.pages));
  return found ? `${lineOf(after, found)}${found.changed ? "*" : ""}` : "gone";
}

const pay = (amount: number, who = "Người trực"): string => `${who} được hỗ trợ ${amount}.000 đồng mỗi tháng.`;

for (const withdrawn of [false, true]) {
  test(`equal sentences stay with their articles, the old version ${withdrawn ? "withdrawn" : "at hand"}`, () => {
    const old = ["Điều 1. Chợ phiên", pay(500), "Điều 2. Nhà văn hóa", pay(200)];
    const to = (line: number, ...next: string[]): string => follow(old, line, next, withdrawn);
    assert.equal(to(1, "Điều 1. Nhà văn hóa", pay(200)), "gone");
    assert.equal(to(3, "Điều 1. Nhà văn hóa", pay(200)), "1");
    assert.equal(to(1, "Điều 1. Sân bóng", pay(500), "Điều 2. Nhà văn hóa", pay(200)), "gone");
    assert.equal(to(1, "Điều 1. Nhà văn hóa", pay(500), "Điều 2. Chợ phiên", pay(200)), "3*");
    assert.equal(to(1, "Điều 1. Chợ phiên", pay(200), "Điều 2. Nhà văn hóa", pay(200)), "1*");
    const [one, two] = [1, 2].map((zone) => pay(500, `Vùng ${zone}`)) as [string, string];
    const zones = ["Điều 1. Mức chi theo vùng", `1. ${one}`, `2. ${two}`];
    assert.equal(follow(zones, 1, ["Điều 1. Mức chi theo vùng", `1. ${two}`], withdrawn), "gone");
    assert.equal(follow(zones, 2, zones.slice(0, 2), withdrawn), "gone");
  });
}

test("articles without titles are told apart by their subjects", () => {
  const [guard, cook] = [pay(500, "Người gác chợ"), pay(200, "Người nấu bếp")];
  const old = [`Điều 1. ${guard}`, `Điều 2. ${cook}`];
  assert.equal(follow(old, 0, [`Điều 1. ${cook}`]), "gone");
  assert.equal(follow(old, 0, [`Điều 1. ${pay(500, "Người lái xe")}`, `Điều 2. ${cook}`]), "gone");
  assert.equal(follow(old, 0, [`Điều 1. ${cook}`, `Điều 2. ${guard.replace("500", "200")}`]), "1*");
  assert.equal(follow(old, 0, [`Điều 1. ${guard.replace("tháng", "quý")}`, `Điều 2. ${cook}`]), "0*");
});

test("a point stays under its clause, and a table's figure in its row", () => {
  const [market, hall] = [
    ["1. Đối với chợ phiên:", `a) ${pay(500)}`],
    ["2. Đối với nhà kho:", `a) ${pay(500)}`],
  ];
  assert.equal(follow(["Điều 1. Mức", ...market, ...hall], 2, ["Điều 1. Mức", ...hall]), "gone");
  assert.equal(follow(["Điều 1. Mức", ...market, ...hall], 2, ["Điều 1. Mức", ...hall, ...market]), "4");
  const table = ["Điều 1. Phí", "Xe đạp", "2.000", "Xe máy", "5.000"];
  assert.equal(follow(table, 2, ["Điều 1. Phí", "Xe máy", "2.000"]), "gone");
  assert.equal(follow(table, 4, ["Điều 1. Phí", "Xe máy", "2.000"]), "2*");
});

test("one of two equal sentences is ambiguous once the other is gone", () => {
  const old = ["Điều 1. Mức", `1. ${pay(500)}`, `2. ${pay(500)}`];
  assert.equal(follow(old, 2, old), "2");
  assert.equal(follow(old, 2, old.slice(0, 2)), "gone");
});

test("clauses that only a figure tells apart keep their notes when all amounts change", () => {
  const zones = (...rates: [number, number][]): string[] => [
    "Điều 1. Mức chi theo vùng",
    ...rates.map(([zone, amount], at) => `${at + 1}. ${pay(amount, `Vùng ${zone}`)}`),
  ];
  const [old, next] = [zones([1, 500], [2, 300]), zones([2, 400], [3, 500])];
  assert.deepEqual([follow(old, 1, next), follow(old, 2, next)], ["gone", "1*"]);
  const reworded = next.map((line) => line.replace("tháng", "quý"));
  assert.deepEqual([follow(old, 1, reworded), follow(old, 2, reworded)], ["gone", "1*"]);
});

interface Clause {
  readonly wording: number;
  readonly amount: number;
  readonly ending?: string;
}
interface Article {
  readonly subject: string;
  readonly clauses: Clause[];
}

const SUBJECTS = "chợ phiên,nhà kho,sân bóng,trạm bơm,hồ chứa,đê biển,rừng tràm,lò gạch,bãi rác,giếng làng".split(",");
const WORDINGS = [
  "Người trực ban ngày được hỗ trợ # đồng mỗi tháng.",
  "Người trực ban đêm được hỗ trợ # đồng mỗi tháng.",
  "Ngân sách xã chi không quá # đồng cho một lần sửa chữa.",
  "Mỗi năm cấp # đồng để mua dụng cụ bảo hộ.",
  "Thôn loại 1 nhận # đồng tiền điện.",
  "Thôn loại 2 nhận # đồng tiền điện.",
];
const INSERTED = WORDINGS.push("Chủ tịch xã quyết định khoản thưởng đến # đồng.") - 1;
const ENDINGS = [" theo dự toán.", " trở xuống."];

function seeded(seed: number): (below: number) => number {
  let state = seed;
  return (below) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * below);
  };
}

/** Returns a first draft and a later one, in which articles and clauses came, went, moved and were reworded. */
function drafts(seed: number): [Article[], Article[]] {
  const random = seeded(seed);
  const shuffled = <T>(items: readonly T[]): T[] =>
    items
      .map((item) => ({ item, rank: random(1000) }))
      .toSorted((a, b) => a.rank - b.rank)
      .map(({ item }) => item);
  const amount = (): number => 100 * (1 + random(3));
  const articles = shuffled(SUBJECTS).map((subject) => {
    const wordings = shuffled([...WORDINGS.keys()].slice(0, INSERTED)).slice(random(2));
    return { subject, clauses: wordings.map((wording) => ({ wording, amount: amount() })) };
  });
  const revised = articles.slice(0, 7).map(({ subject, clauses }) => {
    const kept: Clause[] = clauses
      .filter(() => random(5))
      .map((one) => (random(4) ? one : { ...one, amount: amount() }))
      .map((one) => (random(6) ? one : { ...one, ending: ENDINGS[random(2)] ?? "" }));
    if (!random(3)) kept.splice(random(kept.length), 0, { wording: INSERTED, amount: amount() });
    return { subject, clauses: random(3) ? kept : shuffled(kept) };
  });
  const next = revised.filter(() => random(4));
  return [articles.slice(0, 5), random(2) ? next : shuffled(next)];
}

function linesOf(articles: readonly Article[]): { id: string; text: string; amount?: number }[] {
  return articles.flatMap(({ subject, clauses }, at) => [
    { id: subject, text: `Điều ${at + 1}. Hỗ trợ việc trông coi ${subject}` },
    ...clauses.map(({ wording, amount, ending = "." }, place) => ({
      id: `${subject} ${wording}`,
      text: `${place + 1}. ${WORDINGS[wording]?.replace("#", `${amount}.000`).slice(0, -1)}${ending}`,
      amount,
    })),
  ]);
}

test("in drafts that repeat their sentences, a note is on its own provision or on none", () => {
  let [standing, followed, foundAlone] = [0, 0, 0];
  for (let seed = 1; seed <= 60; seed++) {
    const [old = [], next = []] = drafts(seed).map(linesOf);
    const [before, after] = [old, next].map((lines, at) =>
      print(
        lines.map(({ text }) => text),
        4 + ((seed + at) % 5),
      ),
    ) as [Printed, Printed];
    const [olds, news] = [sectionsOf(before.pages), sectionsOf(after.pages)];
    for (const [line, { id, text, amount }] of old.entries()) {
      const words = text.split(" ");
      const figure = words.findIndex((word) => word.endsWith(".000"));
      const isShort = figure > 0 && (seed + line) % 2 === 0;
      const anchor = isShort ? mark(before, line, figure, figure + 2) : mark(before, line, 0, words.length);
      const own = next.findIndex((one) => one.id === id);
      const expected = own < 0 ? undefined : [own, next[own]?.amount !== amount];
      const [withOld, alone] = [olds, undefined].map((known) => {
        const found = findAgain(anchor, known, news);
        return found && [lineOf(after, found), found.changed];
      });
      const isReworded = ENDINGS.some((ending) => next[own]?.text.endsWith(ending));
      if (withOld || !isReworded) assert.deepEqual(withOld, expected, `seed ${seed}: ${id}`);
      if (alone) assert.deepEqual(alone, expected, `seed ${seed}, old version withdrawn: ${id}`);
      standing += Number(own >= 0);
      followed += Number(withOld !== undefined);
      foundAlone += Number(alone !== undefined);
    }
  }
  assert.ok(followed > 0.98 * standing, `${followed} of ${standing}`);
  assert.ok(foundAlone > 0.85 * standing, `${foundAlone} of ${standing}`);
});
