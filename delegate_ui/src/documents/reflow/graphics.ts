/** Finds what a page's picture shows and its words do not tell: tables, figures, seals, struck or covered words. */

import { type Box, boxOf, linesOf } from "../../../../hub/client/documents/lines.ts";
import { GRID, type Paragraph, type Word } from "../../../../hub/client/documents/shelf.ts";

/** A picture's pixels as RGBA, row by row. */
export interface Pixels {
  readonly data: ArrayLike<number>;
  readonly width: number;
  readonly height: number;
}

/** One number for each pixel: 1 where there is ink. */
interface Ink extends Pixels {
  readonly data: Uint8Array;
}

/** A pixel is ink if one of its colours is darker than this. */
const PALEST_INK = 185;
/** A word's box with a larger share of ink is a bar, or light letters on a dark ground. */
const MOST_INK = 0.7;
/** In heights of a line: no letter has a longer level stroke. */
const LONGEST_STROKE = 1.4;
/** In heights of a line: how far accents and italics reach out of their box. */
const OVERHANG = 0.2;

/** Returns the boxes that would be lost or misread if only the page's words were shown. */
export function graphicsOn(pixels: Pixels, paragraphs: readonly Paragraph[]): Box[] {
  const ink = inkOf(pixels);
  const lines = paragraphs.flatMap((paragraph) => linesOf(paragraph));
  const doubtful = lines.filter((line) => isStruck(ink, boxOf(line)) || line.some((word) => !isPrinted(ink, word)));
  for (const line of lines) erase(ink, boxOf(line));
  return [...doubtful.map((line) => boxOf(line)), ...inkedBands(ink)];
}

function inkOf({ data, width, height }: Pixels): Ink {
  const ink = new Uint8Array(width * height);
  for (let pixel = 0; pixel < ink.length; pixel++) {
    const palest = Math.min(data[4 * pixel] ?? 0, data[4 * pixel + 1] ?? 0, data[4 * pixel + 2] ?? 0);
    if (palest < PALEST_INK) ink[pixel] = 1;
  }
  return { data: ink, width, height };
}

/** Returns the rows of pixels within a box. Writing to them changes the ink. */
function rowsIn({ data, width, height }: Ink, [x, y, across, down]: Box): Uint8Array[] {
  const pixel = (parts: number, size: number): number => Math.min(size, Math.max(0, Math.round((parts / GRID) * size)));
  const [left, right] = [pixel(x, width), pixel(x + across, width)];
  const rows = [];
  for (let row = pixel(y, height); row < pixel(y + down, height); row++) {
    rows.push(data.subarray(row * width + left, row * width + right));
  }
  return rows;
}

/** Tells whether a word can be seen in its box. Punctuation has too little ink to tell. */
function isPrinted(ink: Ink, [text, ...box]: Word): boolean {
  if (!/[\p{L}\p{N}]/u.test(text)) return true;
  let [inked, all] = [0, 0];
  for (const row of rowsIn(ink, box)) {
    all += row.length;
    for (let pixel = 0; pixel < row.length; pixel++) inked += row[pixel] ?? 0;
  }
  return inked > 0 && inked < MOST_INK * all;
}

/** Tells whether a stroke runs through the middle of a line's small letters. */
function isStruck(ink: Ink, [x, y, width, height]: Box): boolean {
  const longest = LONGEST_STROKE * (height / GRID) * ink.height;
  return rowsIn(ink, [x, y + 0.45 * height, width, 0.22 * height]).some((row) => longestRun(row) > longest);
}

function longestRun(row: Uint8Array): number {
  let [longest, run] = [0, 0];
  for (let pixel = 0; pixel < row.length; pixel++) {
    run = row[pixel] ? run + 1 : 0;
    longest = Math.max(longest, run);
  }
  return longest;
}

function erase(ink: Ink, [x, y, width, height]: Box): void {
  const reach = OVERHANG * height;
  for (const row of rowsIn(ink, [x - reach, y - reach, width + 2 * reach, height + 2 * reach])) row.fill(0);
}

/** Returns a box around each run of rows that have ink. */
function inkedBands(ink: Ink): Box[] {
  const bands: { left: number; right: number; top: number; bottom: number }[] = [];
  for (const [y, row] of rowsIn(ink, [0, 0, GRID, GRID]).entries()) {
    const left = row.indexOf(1);
    if (left < 0) continue;
    const right = row.lastIndexOf(1) + 1;
    const band = bands.at(-1);
    if (band?.bottom === y) {
      Object.assign(band, { left: Math.min(band.left, left), right: Math.max(band.right, right), bottom: y + 1 });
    } else bands.push({ left, right, top: y, bottom: y + 1 });
  }
  const [across, down] = [GRID / ink.width, GRID / ink.height];
  return bands.map(({ left, right, top, bottom }) => [
    left * across,
    top * down,
    (right - left) * across,
    (bottom - top) * down,
  ]);
}
