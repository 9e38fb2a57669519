/** A page is too small for the hall, so the wall shows one portion of it at a time. Every screen cuts it alike. */

import { type Box, boxOf } from "../documents/lines.ts";
import { GRID, type Paragraph, type Word } from "../documents/shelf.ts";
import type { PresentationPart } from "../protocol.ts";

export interface Print {
  readonly width: number;
  readonly height: number;
  readonly paragraphs: readonly Paragraph[];
}

/** What is shown of a page. */
export type Sight = Pick<PresentationPart, "page" | "clause" | "y" | "whole">;

/** The wall's room between head and foot, in rem. */
export const [WIDE, HIGH] = [112, 52];
export const WHOLE: Box = [0, 0, GRID, GRID];

/** A line that is so many rem high is read from the last row. */
const LEGIBLE = 2.2;
/** No more of the margins is cut off: a table's rules and a picture have no words. */
const MARGIN = { left: 0.1 * GRID, right: 0.06 * GRID, top: 0.06 * GRID };
const AROUND = 80;
/** A page with no more than a caption is a picture. */
const CAPTION = 12;

/** From top to bottom; just one for a slide or a picture. */
export function portionsOf({ width, height, paragraphs }: Print): readonly Box[] {
  const words = paragraphs.flat();
  if (words.length <= CAPTION) return [WHOLE];
  const [x, y, across] = boxOf(words);
  const left = Math.max(0, Math.min(MARGIN.left, x - AROUND));
  const wide = Math.min(GRID, Math.max(GRID - MARGIN.right, x + across + AROUND)) - left;
  const line = words.map((word) => word[4]).sort((a, b) => a - b)[words.length >> 1] ?? 0;
  const high = Math.max(GRID / 8, wide * (width / height) * (HIGH / WIDE));
  if ((line / GRID) * HIGH >= LEGIBLE || high > 0.8 * GRID) return [WHOLE];
  return bandsOf(words, Math.max(0, Math.min(MARGIN.top, y - AROUND)), high).map(([top, bottom]) => [left, top, wide, bottom - top]);
}

/** Each ends above the first line that does not fit, and the next begins with that line. */
function bandsOf(words: readonly Word[], from: number, high: number): (readonly [top: number, bottom: number])[] {
  const top = Math.min(Math.floor(from), Math.ceil(GRID - high));
  const end = Math.min(GRID, top + high);
  const below = words.filter(([, , y, , height]) => y + height > end);
  if (below.length === 0 || end === GRID) return [[top, end]];
  const cut = Math.max(top + high / 2, below.reduce((least, [, , y]) => Math.min(least, y), end));
  const bottom = words.reduce((most, [, , y, , height]) => (y + height <= end ? Math.max(most, y + height) : most), cut);
  return [[top, bottom], ...bandsOf(words, cut, high)];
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
