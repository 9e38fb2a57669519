// The reader without a screen: what it keeps, what it drops, and what it finds.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as settled } from "node:timers/promises";
import { signal } from "@preact/signals";
import { readAhead } from "../../delegate_ui/src/documents/ahead.ts";
import { isSentence, runsOf, snippetOf, soughtOn, tokensOf } from "../../delegate_ui/src/documents/matching.ts";
import { type Hand, createReader } from "../../delegate_ui/src/documents/reader.ts";
import { KEPT, keepingRecent } from "../../delegate_ui/src/documents/recent.ts";
import { rankPages } from "../../delegate_ui/src/documents/sentences.ts";
import { swipeOf } from "../../delegate_ui/src/documents/gestures.ts";
import { photographsIn } from "../../hub/client/documents/photographs.ts";
import { Gone, type Shelf, type ShelvedDocument, type Source, type Word } from "../../hub/client/documents/shelf.ts";

const DRAFT: ShelvedDocument = {
  id: 1, item: "28", kind: "report", number: "", day: null, title: "Học phí", body: "", offline: "always",
  versions: [{ id: 1, number: 1, pages: 3, reason: "", opened: false }],
};
const SHELF: Shelf = { session: 1, person: "D07", onPaper: [], documents: [DRAFT], token: "t" };

function shelved(changes: Partial<Source> = {}): Source {
  const pages = [1, 2, 3].map((number) => ({ number, width: 640, height: 905 }));
  return {
    shelf: async () => SHELF,
    brief: async (item) => ({ item, parts: [], preparing: false }),
    version: async (id) => ({ id, number: 1, document: DRAFT, pages, outline: [] }),
    changes: async () => [],
    picture: async () => new Blob(), thumbnail: async () => new Blob(), tile: async () => new Blob(), words: async () => [], opened: async () => undefined,
    ...changes,
  };
}

async function reading(source: Source) {
  const reader = createReader(source);
  await reader.refresh();
  reader.open(1, 2);
  await settled();
  return reader;
}

test("of 2,000 pages only the last are held, and failures push none out", async () => {
  let away = false;
  const source = keepingRecent(shelved({ words: async () => { if (away) throw new Error("away"); return []; } }));
  const pages = Array.from({ length: 2000 }, (_, index) => index + 1);
  for (const page of pages) await source.words(1, page);
  away = true;
  await Promise.allSettled(pages.map((page) => source.words(2, page)));
  assert.deepEqual(pages.filter((page) => source.holdsWords(1, page)), pages.slice(-KEPT.words));
});

test("what the person does is heard, and what is shown to them is not", async () => {
  const reader = await reading(shelved());
  const heard: Hand[] = [];
  reader.onHand((did) => heard.push(did));
  reader.show(1, 3);
  reader.turn(9);
  reader.zoomTo(99);
  assert.deepEqual([heard, reader.page.value, reader.zoom.value], [["turn", "zoom"], 3, 4]);
});

test("a closed sitting takes the document and its pages out of memory without the hub", async () => {
  const reader = await reading(shelved());
  await reader.source.words(1, 2);
  reader.closedItem.value = "28";
  assert.deepEqual([reader.place.value, reader.loss.value, reader.source.holdsWords(1, 2)], [undefined, { is: "on_paper" }, false]);
});

test("a withdrawn paper is known by its kind and number, whether the shelf or the version tells first", async () => {
  const withdrawal = { title: DRAFT.title, reason: "Sai số liệu", current: null };
  const expected = { is: "withdrawn", document: { id: 1, kind: "report" }, ...withdrawal };
  let shelf = SHELF;
  const open = await reading(shelved({ shelf: async () => shelf }));
  shelf = { ...SHELF, documents: [], withdrawn: { 1: withdrawal.reason } };
  await open.refresh();
  assert.partialDeepStrictEqual(open.loss.value, expected);
  const opening = await reading(shelved({ version: () => Promise.reject(new Gone("", withdrawal)) }));
  assert.partialDeepStrictEqual(opening.loss.value, expected);
});

test("a slow answer does not bring back what was withdrawn", async () => {
  const answers: ((shelf: Shelf) => void)[] = [];
  const reader = createReader(shelved({ shelf: () => new Promise((answer) => answers.push(answer)) }));
  const [slow, quick] = [reader.refresh(), reader.refresh()];
  answers[1]?.({ ...SHELF, documents: [] });
  await quick;
  answers[0]?.(SHELF);
  await slow;
  assert.deepEqual(reader.shelf.value?.documents, []);
});

test("a hub that is away leaves the page, and one that refuses closes it", async () => {
  let failure: Error | undefined;
  const reader = await reading(shelved({ shelf: async () => { if (failure) throw failure; return SHELF; } }));
  failure = new Error("away");
  await reader.refresh();
  assert.equal(reader.page.value, 2);
  failure = new Gone();
  await reader.refresh();
  assert.deepEqual([reader.place.value, reader.loss.value], [undefined, { is: "missing" }]);
});

test("an opening that the hub did not hear of is told again with the next shelf", async () => {
  let told = 0;
  const reader = await reading(shelved({ shelf: async () => structuredClone(SHELF), opened: async () => { if (++told === 1) throw new Error("away"); } }));
  await reader.refresh();
  await settled();
  assert.deepEqual([told, reader.document.value?.versions[0]?.opened], [2, true]);
});

test("words are found with or without their marks, but not with other marks", () => {
  const words = "Đại biểu, hoà giải: đất đạt 10.000 đồng/ha (412/TTr-UBND)".split(" ");
  const found = (typed: string) => runsOf(words, tokensOf(typed)).map((run) => snippetOf(words, run)[1]?.[0]);
  assert.deepEqual(found("DAI BIEU"), ["Đại biểu,"]);
  assert.deepEqual(found("hòa giải".normalize("NFD")), ["hoà giải:"]);
  assert.deepEqual([found("dat"), found("đất")], [["đất", "đạt"], ["đất"]]);
  assert.deepEqual([found("412/ttr-ubnd"), found("10.000 dong")], [["(412/TTr-UBND)"], ["10.000 đồng/ha"]]);
  assert.deepEqual([found("bieu dai"), found("?!")], [[], []]);
});

test("words that stand apart on a page are boxed each", () => {
  const words = "hộ nghèo thuê đất".split(" ").map((text): Word => [text, 0, 0, 1, 1]);
  assert.deepEqual(soughtOn(words, "dat ho"), [[0, 1], [3, 4]]);
});

test("a swipe turns only sideways, and only at the edge of a zoomed page", () => {
  const [from, none] = [{ x: 500, y: 500 }, { left: false, right: false }];
  assert.deepEqual([{ x: 300, y: 520 }, { x: 700, y: 500 }, { x: 400, y: 300 }, { x: 470, y: 500 }].map((to) => swipeOf(from, to, none)), [1, -1, undefined, undefined]);
  assert.equal(swipeOf(from, { x: 300, y: 500 }, { left: false, right: true }), undefined);
});

test("a photograph is told from a bold line and from a table's frame", () => {
  const colour = (x: number, y: number): number[] => {
    if (x >= 8 && x < 16 && y >= 16 && y < 24) return [90, 160, 220, 255];
    return y < 2 || (y > 10 && (x === 20 || x === 30 || (y === 11 && x > 20 && x < 30))) ? [0, 0, 0, 255] : [225, 225, 225, 255];
  };
  const pixels = Array.from({ length: 32 * 32 }, (_, cell) => colour(cell % 32, Math.floor(cell / 32))).flat();
  assert.deepEqual(photographsIn(pixels, 32), [[1024, 2048, 1024, 1024]]);
});

test("a sentence ranks the pages on the device by its rarer pairs, and never by lone syllables", () => {
  const texts = ["Mức hỗ trợ giống lúa", "Đất của hộ cho thuê", "Hộ thuê đất cũng được hỗ trợ.", "Giá thuê đất", "Hỗ trợ khác"];
  const pages = texts.map((text, index) => ({ version: 1, page: index + 1, words: text.split(" ") }));
  const hits = rankPages(pages, tokensOf("ho thue dat co duoc ho tro khong?"));
  assert.deepEqual(hits.map(({ page, close }) => [page, close]), [[3, true], [4, false], [1, false], [5, false]]);
  assert.deepEqual(hits[0]?.snippet[1], ["Hộ thuê đất", true]);
  assert.deepEqual(["học phí", '"hộ thuê đất cũng được"', "hộ thuê đất được gì"].map(isSentence), [false, false, true]);
});

test("the open page has the line to itself, behind the small answers that the reader is drawn from", async (context) => {
  context.mock.timers.enable({ apis: ["setTimeout"] });
  const asked: string[] = [];
  const plain = shelved();
  let arrive = (_: Blob): void => undefined;
  const reader = await reading(shelved({
    version: (id) => { asked.push("version"); return plain.version(id); },
    words: async (_, page) => { asked.push(`words ${page}`); return []; },
    picture: (_, page) => { asked.push(`picture ${page}`); return new Promise((resolve) => { arrive = resolve; }); },
  }));
  const later = async (): Promise<void> => { await settled(); context.mock.timers.tick(1000); await settled(); };
  reader.online.value = true;
  readAhead(reader, signal(undefined));
  await later();
  await later();
  assert.deepEqual(asked, ["version", "words 2", "picture 2"]);
  arrive(new Blob());
  await later();
  assert.deepEqual(asked.slice(3), ["picture 3", "words 3"]);
});
