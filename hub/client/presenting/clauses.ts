/** The paragraphs of a presented page: what they stand under, what they are called, and where a pointer is in them. */

import { type Box, boxOf } from "../documents/lines.ts";
import { GRID, type Paragraph, type Version } from "../documents/shelf.ts";
import type { Pointer, PresentationPart } from "../protocol.ts";
import { say } from "./words.ts";

export type Heading = Version["outline"][number];
export interface Spot { readonly x: number; readonly y: number }

/** Around a paragraph, in `GRID` parts. */
const MARGIN = 24;

export function textOf(paragraph: Paragraph): string {
  return paragraph.map(([text]) => text).join(" ");
}

/** A paragraph's box with room for a frame, within the page. */
export function frameOf(paragraph: Paragraph): Box {
  const [x, y, width, height] = boxOf(paragraph);
  const [left, top] = [Math.max(0, x - MARGIN), Math.max(0, y - MARGIN / 2)];
  return [left, top, Math.min(GRID, x + width + MARGIN) - left, Math.min(GRID, y + height + MARGIN / 2) - top];
}

/** The heading that a paragraph stands under; none for a paragraph that is a heading itself. */
export function headingOver(paragraph: Paragraph, page: number, headings: readonly Heading[]): string | undefined {
  const [, top, , height] = boxOf(paragraph.slice(0, 1));
  const title = headings.filter((heading) => heading.page < page || (heading.page === page && heading.y < top + height)).at(-1)?.title;
  return title === undefined || textOf(paragraph).startsWith(title.replace(/…$/u, "")) ? undefined : title;
}

/** "Khoản 2 Điều 3" where the text is numbered so, else its first words. */
export function nameOf(paragraph: Paragraph, heading: string | undefined): string {
  const article = /^Điều \d+\p{L}?/u.exec(heading ?? "")?.[0];
  const number = /^(\d+\p{L}?)\.$/u.exec(paragraph[0]?.[0] ?? "")?.[1];
  if (article !== undefined && number !== undefined) return say("present.clause", { number, article });
  return textOf(paragraph.slice(0, 6)) + (paragraph.length > 6 ? "…" : "");
}

/** Where a pointer is on the page that is shown; one meant for another page is nowhere. */
export function spotOf(pointer: Pointer | undefined, shown: Pick<PresentationPart, "id" | "page">): Spot | undefined {
  if (pointer?.presentation !== shown.id || pointer.page !== shown.page) return undefined;
  return pointer.x === undefined || pointer.y === undefined ? undefined : { x: pointer.x, y: pointer.y };
}

const beyond = (at: number, from: number, length: number): number => Math.max(0, from - at, at - from - length);
const away = (spot: Spot, [x, y, width, height]: Box): number => beyond(spot.x, x, width) + 8 * beyond(spot.y, y, height);

/** The word of a paragraph that is pointed at: the wall sets its lines anew, so a place on the page means nothing there. */
export function wordAt(paragraph: Paragraph, spot: Spot | undefined): number | undefined {
  if (spot === undefined || away(spot, frameOf(paragraph)) > 0) return undefined;
  const distances = paragraph.map(([, ...box]) => away(spot, box));
  return distances.indexOf(Math.min(...distances));
}
