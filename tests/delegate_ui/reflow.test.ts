import assert from "node:assert/strict";
import { test } from "node:test";
import { blocksOf } from "../../delegate_ui/src/documents/reflow/blocks.ts";
import { graphicsOn } from "../../delegate_ui/src/documents/reflow/graphics.ts";
import { type Anchor, anchorsOf, heightAt, pixelsAt } from "../../delegate_ui/src/documents/reflow/places.ts";
import type { Box } from "../../hub/client/documents/lines.ts";
import { GRID, type Paragraph } from "../../hub/client/documents/shelf.ts";

const SIDE = 1024;
const PARTS = GRID / SIDE;

const line = (text: string, y: number, x = 400): Paragraph =>
  text.split(" ").map((word, index) => [word, x + 200 * index, y, 160, 80]);

/** Two upright strokes stand for the letters of each word. */
const print = (paragraphs: readonly Paragraph[]): Box[] =>
  paragraphs.flat().flatMap(([, x, y]): Box[] => [
    [x, y + 16, 8, 48],
    [x + 80, y + 16, 8, 48],
  ]);

/** Returns each block as its kind and its words, on a page that has `ink`. */
function cut(paragraphs: readonly Paragraph[], ink: readonly Box[]): string[] {
  const data = new Uint8Array(4 * SIDE * SIDE).fill(255);
  for (const [x, y, width, height] of ink) {
    for (let row = y / PARTS; row < (y + height) / PARTS; row++) {
      data.fill(0, 4 * (row * SIDE + x / PARTS), 4 * (row * SIDE + (x + width) / PARTS));
    }
  }
  const blocks = blocksOf(paragraphs, graphicsOn({ data, width: SIDE, height: SIDE }, paragraphs));
  return blocks.map(({ kind, words }) => [kind, ...words.map(([text]) => text)].join(" "));
}

test("a page's number and a rule are left out, and a sentence is no heading", () => {
  const page = [line("2", 200), line("Điều 1. Phạm vi", 400), line("Điều 2. Giao tỉnh.", 800)];
  assert.deepEqual(cut(page, [...print(page), [400, 600, 800, 4]]), [
    "heading Điều 1. Phạm vi",
    "text Điều 2. Giao tỉnh.",
  ]);
});

test("a table keeps its picture, with borders or without", () => {
  const cells = [line("Xã", 600), line("Vốn", 600, 2000), line("Trầm", 700), line("190", 700, 2000)];
  const page = [line("Như sau:", 400), ...cells, line("Hết.", 1000)];
  assert.deepEqual(cut(page, print(page)), ["text Như sau:", "picture Xã Vốn Trầm 190", "text Hết."]);
  const framed = [line("Một ô", 600)];
  assert.deepEqual(cut(framed, [...print(framed), [300, 560, 4, 160]]), ["picture Một ô"]);
});

test("a signature is not mixed into the recipients beside it", () => {
  const recipients = [line("Nơi nhận:", 800), line("- Sở;", 960), line("- Lưu.", 1280)];
  const page = [line("Hết.", 400), ...recipients, line("CHỦ TỊCH", 800, 2400), line("Thịnh", 1120, 2400)];
  assert.deepEqual(cut(page, print(page)), ["text Hết.", "picture Nơi nhận: CHỦ TỊCH - Sở; Thịnh - Lưu."]);
});

test("a figure without words stands between its paragraphs", () => {
  const page = [line("Trên", 400), line("Dưới", 1600)];
  assert.deepEqual(cut(page, [...print(page), [800, 600, 800, 800]]), ["text Trên", "picture", "text Dưới"]);
});

test("struck, covered and invisible words are not set as text, and underlined ones are", () => {
  const page = [line("Bỏ khoản này", 400)];
  assert.deepEqual(cut(page, [...print(page), [400, 444, 360, 4]]), ["picture Bỏ khoản này"]);
  assert.deepEqual(cut(page, [...print(page), [600, 400, 160, 80]]), ["picture Bỏ khoản này"]);
  assert.deepEqual(cut(page, print(page).slice(2)), ["picture Bỏ khoản này"]);
  assert.deepEqual(cut(page, [...print(page), [400, 468, 560, 4]]), ["text Bỏ khoản này"]);
});

test("a place on the page is found in the reflowed text, and back", () => {
  const anchors: Anchor[] = [
    [0, 0],
    [1000, 200],
    [GRID, 3296],
  ];
  assert.deepEqual(
    [0, 500, 1100, GRID].map((y) => pixelsAt(anchors, y)),
    [0, 100, 300, 3296],
  );
  assert.equal(heightAt(anchors, 300), 1100);
  assert.equal(heightAt(anchors, -40), 0);
});

test("a short last line stays in its sentence, and a lettered point begins a new one", () => {
  const page = [line("a) nền đường rộng 12", 600), line("m;", 760), line("b) Cầu vượt", 900), line("c) Cống", 1060)];
  assert.deepEqual(cut(page, print(page)), ["text a) nền đường rộng 12 m;", "text b) Cầu vượt", "text c) Cống"]);
});

test("a last word that looks like a point's letter, or ends within the indent, stays in its sentence", () => {
  const page = [line("1. Thu hồi đất", 600), line("ở.", 760), line("2. Xã Nghi", 900, 800), line("Lộc.", 1060)];
  assert.deepEqual(cut(page, print(page)), ["text 1. Thu hồi đất ở.", "text 2. Xã Nghi Lộc."]);
});

test("a page's first block opens at its own top", () => {
  const blocks: Anchor[] = [
    [300, 12],
    [412, 120],
  ];
  assert.equal(pixelsAt(anchorsOf(blocks, 2000), 300), 12);
  assert.equal(pixelsAt(anchorsOf([[0, 12]], 2000), 0), 0);
});
