/** A page is too small for the hall, so the wall shows one portion of it at a time. Every screen cuts it alike. */

import { type Box, boxOf } from "../documents/lines.ts";
import { GRID, type Paragraph } from "../documents/shelf.ts";
import type { PresentationPart } from "../protocol.ts";

export type Stretch = readonly [top: number, bottom: number];

export interface Print {
  readonly width: number;
  readonly height: number;
  readonly paragraphs: readonly Paragraph[];
  /** The rows that are not blank. */
  readonly inked: readonly Stretch[];
}

/** What is shown of a page. */
export type Sight = Pick<PresentationPart, "page" | "clause" | "y" | "whole">;

/** The wall's room between head and foot, in rem. */
export const [WIDE, HIGH] = [112, 52];
export const WHOLE: Box = [0, 0, GRID, GRID];

/** A line that is so many rem high is read from the last row. */
const LEGIBLE = 2.2;
/** No paper has these shapes. A slide is made to be seen whole, so half that height is enough for its lines. */
const SLIDES = [4 / 3, 16 / 10, 16 / 9];
/** No more of the margins is cut off: a table's rules and a picture have no words. */
const MARGIN = { left: 0.1 * GRID, right: 0.06 * GRID, top: 0.06 * GRID };
const AROUND = 80;
/** The upper of two accents stands above its word's box. */
const ACCENT = 16;
/** A page with no more than a caption is a picture. */
const CAPTION = 12;
/** Ink without words that is lower than this is a rule or an accent. */
const FIGURE = GRID / 40;

/** From top to bottom; just one for a slide or a picture. */
export function portionsOf({ width, height, paragraphs, inked }: Print): readonly Box[] {
  const words = paragraphs.flat();
  if (words.length <= CAPTION) return [WHOLE];
  const [x, y, across] = boxOf(words);
  const left = Math.max(0, Math.min(MARGIN.left, x - AROUND));
  const wide = Math.min(GRID, Math.max(GRID - MARGIN.right, x + across + AROUND)) - left;
  const line = words.map((word) => word[4]).sort((a, b) => a - b)[words.length >> 1] ?? 0;
  const high = Math.max(GRID / 8, wide * (width / height) * (HIGH / WIDE));
  const slide = SLIDES.some((shape) => Math.abs(width / height - shape) < 0.01);
  if ((line / GRID) * HIGH >= (slide ? LEGIBLE / 2 : LEGIBLE) || high > 0.8 * GRID) return [WHOLE];
  const lines = words.map(([, , top, , tall]): Stretch => [top, top + tall]);
  const figures = figuresOf(inked, lines);
  const from = Math.max(0, Math.min(MARGIN.top, y - AROUND, ...figures.map(([top]) => top)));
  // A portion as tall as a figure has room for the margins, into which the figure may reach.
  return bandsOf([...lines, ...figures], from, high).map(([top, bottom]) => (bottom - top > high + 1 ? [0, top, GRID, bottom - top] : [left, top, wide, bottom - top]));
}

/** What is left of the ink beside no line: a chart, a photograph, a seal, or print that OCR could not read. */
function figuresOf(inked: readonly Stretch[], lines: readonly Stretch[]): readonly Stretch[] {
  const tall = ([top, bottom]: Stretch): boolean => bottom - top >= FIGURE;
  return lines.reduce((rest, [from, to]) => rest.flatMap(([top, bottom]): Stretch[] => [[top, Math.min(bottom, from)], [Math.max(top, to), bottom]]).filter(tall), inked);
}

/** Each ends above the first line or figure that does not fit, and the next begins with that. A tall figure has a taller one to itself. */
function bandsOf(things: readonly Stretch[], from: number, high: number): Stretch[] {
  const top = Math.min(Math.floor(from), Math.ceil(GRID - high));
  const [start, stop] = things.reduce((first, one) => (one[0] < first[0] ? one : first));
  const end = Math.min(GRID, Math.max(top + high, start <= from + AROUND || stop - start > high ? stop : 0));
  const below = things.filter(([, bottom]) => bottom > end);
  if (below.length === 0 || end === GRID) return [[top, end]];
  const next = below.reduce((least, [y]) => Math.min(least, y), GRID);
  if (below.length === things.length) return bandsOf(things, next - ACCENT, high);
  const bottom = things.reduce((most, [, y]) => (y <= end ? Math.max(most, y) : most), Math.min(end, Math.max(next, top + high / 2)));
  return [[top, bottom], ...bandsOf(below, Math.max(top + 1, next - ACCENT), high)];
}

/** The portions of a page as it is shown, and which of them holds the place or the clause. */
export function portionIn(print: Print, { clause, y = 0, whole }: Sight): { all: readonly Box[]; at: number; box: Box } {
  const all = whole ? [WHOLE] : portionsOf(print);
  const place = print.paragraphs[clause ?? -1]?.[0]?.[2] ?? y;
  const at = Math.max(0, all.filter(([, top]) => top <= place).length - 1);
  return { all, at, box: all[at] ?? WHOLE };
}

/** One portion on or back, and over the page's edge to the next page; `print` is undefined until the page has come. */
export function beside(print: Print | undefined, now: Sight & { pages: number }, way: 1 | -1): Sight | undefined {
  const { all, at } = print ? portionIn(print, now) : { all: [], at: 0 };
  const [portion, page] = [all[at + way], now.page + way];
  if (portion) return { page: now.page, y: portion[1], whole: false };
  return page >= 1 && page <= now.pages ? { page, y: way < 0 ? GRID : 0, whole: now.whole } : undefined;
}

/** The portion that lies most fully between two heights; `at` keeps its place among equals. */
export function mostInSight(all: readonly Box[], at: number, from: number, to: number): number {
  const seen = all.map(([, top, , high]) => (Math.min(to, top + high) - Math.max(from, top)) / Math.min(high, to - from));
  const most = Math.max(...seen);
  return (seen[at] ?? 0) >= most - 0.1 ? at : seen.indexOf(most);
}
