// A person's notes on the tablet: where they stand, how they are undone, and what the device keeps of them.
import assert from "node:assert/strict";
import { test } from "node:test";
import { signal } from "@preact/signals";
import { type Sheet, anchorNear, anchorOf, clauseAt } from "../../delegate_ui/src/documents/notes/anchors.ts";
import { createCopies } from "../../delegate_ui/src/documents/notes/copies.ts";
import { type Held, knownOf, merged, portion } from "../../delegate_ui/src/documents/notes/exchange.ts";
import { findAgain } from "../../delegate_ui/src/documents/notes/finding.ts";
import { movedTo } from "../../delegate_ui/src/documents/notes/ink.ts";
import type { Shown } from "../../delegate_ui/src/documents/notes/moving.ts";
import type { Edit, Note } from "../../delegate_ui/src/documents/notes/note.ts";
import { Notebook } from "../../delegate_ui/src/documents/notes/notebook.ts";
import { createOutbox } from "../../delegate_ui/src/documents/notes/outbox.ts";
import { Pad } from "../../delegate_ui/src/documents/notes/pad.ts";
import { sectionsOf } from "../../delegate_ui/src/documents/notes/provisions.ts";
import { createSpeech } from "../../delegate_ui/src/documents/notes/speech.ts";
import { type NoteStorage, plainStorage } from "../../delegate_ui/src/documents/notes/storage.ts";
import type { Paragraph, Version } from "../../hub/client/documents/shelf.ts";

const typeset = (text: string): Paragraph[] => text.split("\n").map((line, row) => line.split(" ").map((word, at) => [word, 100 + at * 150, 100 + row * 200, 140, 100]));
const sheet = (text: string, page = 1, outline: Version["outline"] = []): Sheet => ({ page, paragraphs: typeset(text), outline });
const settled = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

const RICE = "1. Diện tích lúa thiệt hại trên 70%: hỗ trợ 10.000.000 đồng/ha.";
const RENT = "2. Hộ thuê đất để sản xuất được hỗ trợ như hộ có quyền sử dụng đất.";
const FISH = "3. Lồng bè nuôi cá bị cuốn trôi: hỗ trợ theo thể tích thực tế.";
const OLD = `Điều 3. Mức hỗ trợ\n${RICE}\n${RENT}\n${FISH}`;

/** Marks some words of `OLD`, and says where they are found among other pages. */
async function moved(quote: string, ...pages: string[]): Promise<string | undefined> {
  const from = OLD.slice(0, OLD.lastIndexOf(quote)).split(/\s/u).length - 1;
  const anchor = anchorOf(sheet(OLD), [from, from + quote.split(" ").length]);
  assert.equal(anchor.quote, quote);
  const found = findAgain(anchor, sectionsOf([typeset(OLD)]), sectionsOf(pages.map(typeset)));
  return found && `${found.words[0]?.page}: ${found.words.map(({ text }) => text).join(" ")}${found.changed ? " *" : ""}`;
}

test("a note finds its words on another page, changed a little, or broken by a page", async () => {
  assert.equal(await moved(RENT, "Lời nói đầu", "Chương I", OLD), `3: ${RENT}`);
  assert.equal(await moved(RICE, OLD.replace("10.000", "12.000")), `1: ${RICE.replace("10.000", "12.000")} *`);
  const last = FISH.replace("thể tích", "diện tích");
  assert.equal(await moved(FISH, OLD.replace(FISH, `3. Một khoản mới được chen vào.\n${last}`)), `1: ${last} *`);
  assert.equal(await moved(RENT, ...OLD.split(" được ").map((half, index) => (index ? `được ${half}` : half))), `1: ${RENT}`);
  assert.equal(await moved(RENT, `Điều 9. Mức hỗ trợ\n${RENT.toUpperCase()}`), `1: ${RENT.toUpperCase()}`);
});

test("a note whose words are gone does not settle on others that look like them", async () => {
  assert.equal(await moved(RENT, OLD.replace(`${RENT}\n`, "")), undefined);
  assert.equal(await moved(RENT, `Điều 9. Khác hẳn\n${RENT}`), undefined);
  assert.equal(await moved(RICE, `Điều 8. Cây khác\n${RICE.replace("lúa", "ngô")}`), undefined);
  assert.equal(await moved("hỗ trợ", OLD.replace(FISH, "")), undefined);
  assert.equal(await moved("hỗ trợ", `Điều 3. Mức hỗ trợ\n${RICE}`, `${RENT}\n${FISH}`), "2: hỗ trợ");
  assert.equal(findAgain({ page: 1, y: 9 }, undefined, sectionsOf([typeset(OLD)])), undefined);
});

test("a place is named by khoản and Điều, also where the article began on an earlier page", () => {
  assert.deepEqual([100, 520].map((y) => anchorNear(sheet(OLD), [4000, y]).clause), ["Điều 3", "khoản 2 Điều 3"]);
  const outline = [{ title: "Điều 3. Mức hỗ trợ", page: 1, y: 0, level: 1 }, { title: "Phụ lục", page: 3, y: 0, level: 1 }];
  assert.deepEqual([2, 3].map((page) => clauseAt(sheet(FISH, page, outline), 2)), ["khoản 3 Điều 3", "Phụ lục"]);
  assert.deepEqual(anchorNear({ page: 2, paragraphs: [], outline }, [5, 700]), { page: 2, y: 700 });
});

test("handwriting moves with its line and stays whole at the edge of the page", () => {
  const ink: Note = { kind: "ink", page: 1, y: 500, strokes: [[[9, 400]], [[9, 900]]] };
  assert.deepEqual([600, 4000].map((y) => movedTo(ink, y).flat().map(([, height]) => height)), [[500, 1000], [3596, 4096]]);
});

/** A browser's storage. */
function device(room = Infinity): { storage: NoteStorage; kept: Map<string, string> } {
  const kept = new Map<string, string>();
  const web = {
    get length() { return kept.size; },
    key: (index: number) => [...kept.keys()][index] ?? null,
    getItem: (key: string) => kept.get(key) ?? null,
    removeItem: (key: string) => void kept.delete(key),
    setItem: (key: string, value: string) => void (value.length > room ? assert.fail("full") : kept.set(key, value)),
    clear: () => kept.clear(),
  };
  return { storage: plainStorage(() => web), kept };
}

const AT = { id: "n", version: 1, document: 1 };
const typed = (text: string): Note => ({ kind: "text", page: 1, y: 0, text });

test("an edit that is continued while it is on its way stays, and comes back for its owner alone", async () => {
  const { storage, kept } = device();
  const outbox = createOutbox("D1", storage);
  outbox.add(AT, typed("Hỏi"), "x.1");
  const [sent] = outbox.waiting.value;
  outbox.add(AT, typed("Hỏi lại"), "mine");
  outbox.settle(sent ?? assert.fail());
  await settled();
  assert.equal(kept.size, 1);
  kept.set("nghitruong.notes.D1/torn", "{");
  const [mine, next] = [createOutbox("D1", storage), createOutbox("D", storage)];
  await Promise.all([mine.restore(), next.restore()]);
  assert.deepEqual(mine.waiting.value.map(({ note, base }) => [note?.text, base]), [["Hỏi lại", "x.1"]]);
  assert.deepEqual(next.waiting.value, []);
});

test("a full device says so, and keeps the last state that fitted until the hub has a newer one", async () => {
  const { storage, kept } = device(300);
  const outbox = createOutbox("D1", storage);
  for (const text of ["Hỏi", "a".repeat(300), "b".repeat(300)]) outbox.add(AT, typed(text), "");
  await settled();
  assert.deepEqual([outbox.unkept.value, kept.size], [true, 1]);
  outbox.settle(outbox.waiting.value[0] ?? assert.fail());
  await settled();
  assert.deepEqual([outbox.unkept.value, kept.size], [false, 0]);
});

const held = (id: string, revision: number): Held => ({ revision, saved: { id, stamp: "x.1", note: typed(id) } });

test("a deletion on another device shows in the sum, and the version is then asked for as a whole", () => {
  const piles = new Map([[1, { document: 1, held: [held("a", 5), held("b", 9)] }], [2, { document: 2, held: [held("withheld", 7)] }]]);
  const sent = { person: "D1", session: 1, document: 0, known: knownOf(piles, new Set()), edits: [] };
  const answer = (...newer: Held[]) => ({ refused: [], some: true, versions: [{ id: 1, document: 1, sum: 21, newer }] });
  const first = merged(piles, sent, answer(held("c", 12)));
  assert.deepEqual([sent.known, [...first.piles.keys()], [...first.doubted]], [{ 1: 9, 2: 7 }, [1], [1]]);
  const second = merged(first.piles, { ...sent, known: knownOf(first.piles, first.doubted) }, answer(held("b", 9), held("c", 12)));
  assert.deepEqual([second.piles.get(1)?.held.map(({ saved }) => saved.id), second.doubted.size], [["b", "c"], 0]);
});

test("a long outbox goes in portions that the hub takes", () => {
  const edits = (count: number, text: string): Edit[] => Array.from({ length: count }, (_, step) => ({ ...AT, writer: "w", step, base: "", note: typed(text) }));
  assert.deepEqual([edits(50, "a"), edits(9, "ệ".repeat(4000)), edits(2, "ệ".repeat(20_000))].map((some) => portion(some).length), [20, 3, 1]);
});

test("copies that may no longer be kept leave the device, also those of an earlier load", async () => {
  const kept = new Map([["7", JSON.stringify({ document: 7, held: [held("a", 1)] })], ["8", "torn"]]);
  const copies = createCopies("D1", { load: async () => kept, put: async (_, __, key, value) => void (value ? kept.set(key, value) : kept.delete(key)) });
  assert.deepEqual([...(await copies.load()).keys()], [7]);
  copies.keep(new Map([[1, { document: 1, held: [] }]]));
  assert.deepEqual([...kept.keys()], ["1"]);
});

/** Closed, so that it never sends. */
function notebook(): Notebook {
  const book = new Notebook("D1", { storage: device().storage, scope: () => ({ session: 1, document: 0 }), mayCopy: () => true, send: () => assert.fail() });
  book.close();
  return book;
}

const VERSION = { id: 1, document: { id: 1 } } as Version;

test("the eraser takes strokes and highlights but no typed words, and each act is undone as one", () => {
  const pad = new Pad(notebook());
  const state = (): string[] => [...pad.book.all.value.values()].map(({ note }) => `${note.kind} ${note.strokes?.length ?? note.text}`).sort();
  const shown = (): Shown[] => [...pad.book.all.value.values()].map((own) => ({ own, at: { page: 1, y: own.note.y, clause: "", boxes: [own.note.boxes ?? []], changed: false } }));
  const acts = [
    ...[300, 400, 3000].map((y) => () => pad.draw(VERSION, sheet(OLD), [[10, y], [900, y]])),
    () => { pad.edit(pad.highlight(VERSION, sheet(OLD), [0, 2])); for (const text of ["H", "Hỏi"]) pad.type(text); },
    () => { for (const y of [150, 300, 3000]) pad.erase(shown(), 1, [[200, y]]); },
  ];
  const states = acts.map((act) => { pad.begin(); act(); return state(); });
  assert.deepEqual(states.slice(-2), [["highlight Hỏi", "ink 1", "ink 2"], ["ink 1", "text Hỏi"]]);
  pad.undo(1);
  assert.deepEqual(state(), ["highlight Hỏi", "ink 1", "ink 2"]);
  while (pad.mayUndo(1)) pad.undo(1);
  assert.deepEqual(state(), []);
});

test("undo leaves a note that has been changed elsewhere since", () => {
  const pad = new Pad(notebook());
  const made = pad.highlight(VERSION, sheet(OLD), [0, 2]);
  pad.book.put(made, { ...made.note, text: "Từ điện thoại" });
  pad.undo(1);
  assert.equal(pad.find(made)?.note.text, "Từ điện thoại");
});

test("a speech written on two devices shows both texts, and is one again after an edit", () => {
  const book = notebook();
  for (const [id, text] of [["speech-1~ab", "Hai"], ["speech-1", "Một"], ["speech-12", "Kỳ khác"]] as const) book.put({ id, version: 0, document: 0 }, { kind: "speech", page: 1, y: 0, text });
  const speech = createSpeech(signal(book), () => 1);
  assert.equal(speech.text.value, "Một\n\n* * *\n\nHai");
  speech.write("Một, hai");
  assert.deepEqual([speech.text.value, book.all.value.size], ["Một, hai", 2]);
});
