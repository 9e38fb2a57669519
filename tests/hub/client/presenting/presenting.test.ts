/** What the wall makes of a clause and a pointer, what covers a document, and how often a hand is told. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Paragraph } from "../../../../hub/client/documents/shelf.ts";
import { createFollowingWire } from "../../../../hub/client/following.ts";
import { headingOver, nameOf, spotOf, wordAt } from "../../../../hub/client/presenting/clauses.ts";
import { WHOLE, beside, mostInSight, portionIn, portionsOf } from "../../../../hub/client/presenting/portions.ts";
import { isCovered } from "../../../../hub/client/presenting/presented.ts";
import type { ScenePart } from "../../../../hub/client/protocol.ts";
import { PICTURE, VOTE } from "../scenes/hall.ts";

/** Four words a line. */
const at = (y: number, text: string): Paragraph => text.split(" ").map((word, place) => [word, 400 + (place % 4) * 500, y + Math.floor(place / 4) * 100, 400, 80]);
const HEADINGS = [{ title: "Điều 2. Đối tượng", page: 1, y: 3000, level: 1 }, { title: "Điều 3. Mức hỗ trợ", page: 2, y: 1000, level: 1 }];
const CLAUSE = at(1200, "2. Hộ thuê đất được hỗ trợ như chủ đất.");

test("a clause stands under the last heading before it, also one on the page before", () => {
  assert.equal(headingOver(at(300, "4. Hộ nghèo."), 2, HEADINGS), "Điều 2. Đối tượng");
  assert.equal(headingOver(at(1000, "Điều 3. Mức hỗ trợ"), 2, HEADINGS), undefined);
  assert.equal(nameOf(CLAUSE, headingOver(CLAUSE, 2, HEADINGS)), "Khoản 2 Điều 3");
  assert.equal(nameOf(CLAUSE, "Phụ lục"), "2. Hộ thuê đất được hỗ…");
});

test("the pointer is on the nearest word of its line, and on none outside the clause or on another page", () => {
  assert.equal(wordAt(CLAUSE, { x: 1380, y: 1340 }), 6);
  assert.equal(wordAt(CLAUSE, { x: 1380, y: 2000 }), undefined);
  const pointer = { say: "pointer", presentation: "9", page: 2, x: 0, y: 5 } as const;
  assert.deepEqual(spotOf(pointer, { id: "9", page: 2 }), { x: 0, y: 5 });
  assert.equal(spotOf(pointer, { id: "9", page: 3 }), undefined);
});

/** An A4 page full of lines of 14 points. */
const FULL = { width: 1240, height: 1754, inked: [], paragraphs: Array.from({ length: 18 }, (_, place) => at(300 + place * 200, "a b c d e f g h")) };

test("every word of a page stands whole in a portion, in letters for the hall; a slide and a picture stay whole", () => {
  const portions = portionsOf(FULL);
  for (const [, x, y, width, height] of FULL.paragraphs.flat()) {
    assert.ok(portions.some(([left, top, wide, high]) => left <= x && x + width <= left + wide && top <= y && y + height <= top + high));
  }
  assert.deepEqual(portions.map(([, , , high]) => (80 / high) * 52 >= 2.5), [true, true, true, true]);
  const large = FULL.paragraphs.slice(0, 3).map((words): Paragraph => words.map(([text, x, y, width]) => [text, x, y, width, 220]));
  assert.deepEqual([portionsOf({ width: 1600, height: 900, inked: [], paragraphs: large }), portionsOf({ ...FULL, paragraphs: [CLAUSE] })], [[WHOLE], [WHOLE]]);
});

test("a portion leaves room for the accents of its first line, and a slide of 14 points is not cut", () => {
  for (const [, top] of portionsOf(FULL).slice(0, -1)) assert.ok(FULL.paragraphs.flat().every(([, , y]) => y < top || y >= top + 16));
  const paragraphs = FULL.paragraphs.map((words): Paragraph => words.map(([text, x, y, width]) => [text, x, y, width, 105]));
  assert.deepEqual([1920, 1440, 1527].map((width) => portionsOf({ width, height: 1080, inked: [], paragraphs }).length), [1, 1, 2]);
});

test("a figure without words stands whole in a portion, below, above or between the lines, and no portion is blank", () => {
  for (const [top, bottom] of [[2200, 3700], [170, 1900], [1100, 1700], [3500, 3900]] as const) {
    const paragraphs = FULL.paragraphs.slice(0, top > 2000 ? 5 : 18).filter((words) => words.every(([, , y]) => y + 80 < top || y > bottom));
    const things = [[top, bottom], ...paragraphs.flat().map(([, , y]) => [y, y + 80] as const)] as const;
    const portions = portionsOf({ ...FULL, paragraphs, inked: things });
    const held = portions.map(([, y, , high]) => things.filter(([from, to]) => y <= from && to <= y + high));
    assert.deepEqual([new Set(held.flat()).size, held.every((some) => some.length > 0)], [things.length, true]);
    assert.ok(portions.every(([, , , high], place) => high < 1200 || held[place]?.length === 1));
  }
});

test("a step leads to the next portion, then over the page's edge, and back to the last portion", () => {
  const [first, tops] = [{ page: 2, pages: 3, whole: false }, portionsOf(FULL).map(([, top]) => top)];
  assert.deepEqual(beside(FULL, first, 1), { page: 2, y: tops[1], whole: false });
  assert.deepEqual([beside(FULL, { ...first, clause: 17 }, 1)?.page, beside(FULL, { ...first, whole: true }, 1)], [3, { page: 3, y: 0, whole: true }]);
  assert.equal(portionIn(FULL, beside(FULL, first, -1)!).at, 3);
  assert.equal(beside(undefined, { ...first, page: 3 }, 1), undefined);
  assert.deepEqual([mostInSight(portionsOf(FULL), 0, 2300, 4096), mostInSight(portionsOf(FULL), 1, 0, 4096)], [2, 1]);
});

test("a vote and a fixed scene cover the document; a result for half a minute, or until the presenter goes on", () => {
  const scene = (more: Partial<ScenePart>): ScenePart => ({ ...PICTURE.scene!, follow: true, ...more });
  const covered = (more: Partial<ScenePart>, shownAt = 0, seconds = 0): boolean => isCovered(scene(more), shownAt, () => 100 + seconds * 1e6);
  assert.deepEqual([covered({ kind: "speaker" }), covered({ kind: "vote" }, 200, 99), covered({ kind: "queue", follow: false })], [false, true, true]);
  const result = { kind: "result", vote: { ...VOTE, declared_at: 100 } } as const;
  assert.deepEqual([covered(result, 0, 29), covered(result, 0, 30), covered(result, 101, 1)], [true, false, false]);
});

test("a moving hand is told ten times a second and last where it rests; a silent pointer fades", (context) => {
  context.mock.timers.enable({ apis: ["setTimeout"] });
  const sent: unknown[] = [];
  const wire = createFollowingWire((frame) => sent.push(frame.say === "point" ? frame.x : frame));
  for (const x of [1, 2, 3]) wire.point({ presentation: "9", page: 1, x, y: 0 });
  context.mock.timers.tick(100);
  assert.deepEqual(sent, [1, 3]);
  context.mock.timers.tick(2000);
  assert.deepEqual(sent, [1, 3, 3]);
  wire.point({ presentation: "9", page: 1 });
  wire.heard({ say: "pointer", presentation: "9", page: 1, x: 1, y: 1 });
  context.mock.timers.tick(100);
  assert.equal(wire.pointer.value?.x, 1);
  context.mock.timers.tick(5000);
  assert.deepEqual([sent, wire.pointer.value], [[1, 3, 3, undefined], undefined]);
});

test("following is asked for again on a new socket, until nobody on the screen wants it", () => {
  const sent: unknown[] = [];
  const wire = createFollowingWire((frame) => sent.push(frame));
  const ends = [wire.follow(), wire.follow()];
  wire.opened();
  for (const end of ends) end();
  wire.opened();
  assert.deepEqual(sent, [{ say: "follow" }, { say: "follow" }, { say: "follow", on: false }]);
});
