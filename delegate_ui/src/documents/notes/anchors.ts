/** Ties a note to the words of a page. Words are numbered through the page, as in its text layer. */

import { type Box, boxOf, linesOf } from "../../../../hub/client/documents/lines.ts";
import type { Paragraph, Version, Word } from "../../../../hub/client/documents/shelf.ts";
import { type Anchor, MOST, type Point } from "./note.ts";

export interface Sheet {
  readonly page: number;
  readonly paragraphs: readonly Paragraph[];
  readonly outline: Version["outline"];
}

/** Words from one number up to, and without, another. */
export type Span = readonly [from: number, to: number];

const CONTEXT = 6;
const HEADING_LETTERS = 40;
const ARTICLE = /^điều (\d+[a-zđ]?)[.:]/iu;
const CLAUSE = /^(\d{1,2}[a-zđ]?)\. /u;

const textOf = (words: readonly Word[]): string => words.map(([text]) => text).join(" ");

export const boxesOf = (words: readonly Word[]): Box[] => linesOf(words).slice(0, MOST.boxes).map(boxOf);

export function anchorOf(sheet: Sheet, [from, to]: Span): Anchor {
  const words = sheet.paragraphs.flat();
  return {
    page: sheet.page,
    y: words[from]?.[2] ?? 0,
    quote: textOf(words.slice(from, to)).slice(0, MOST.quote),
    before: textOf(words.slice(Math.max(0, from - CONTEXT), from)).slice(-MOST.line),
    after: textOf(words.slice(to, to + CONTEXT)).slice(0, MOST.line),
    clause: clauseAt(sheet, from),
    heading: articleTitleAt(sheet, from),
  };
}

/** At the line nearest to a point; on a page without words at the point itself. */
export function anchorNear(sheet: Sheet, point: Point): Anchor {
  const nearest = wordNear(sheet.paragraphs, point);
  let from = 0;
  for (const line of sheet.paragraphs.flatMap((paragraph) => linesOf(paragraph))) {
    if (nearest && nearest.index < from + line.length) return anchorOf(sheet, [from, from + line.length]);
    from += line.length;
  }
  return { page: sheet.page, y: point[1] };
}

/** Height counts for more, so that a finger beside a short line still means that line. */
export function wordNear(paragraphs: readonly Paragraph[], [x, y]: Point): { index: number; above: number } | undefined {
  let best: { index: number; above: number; far: number } | undefined;
  paragraphs.flat().forEach(([, left, top, width, height], index) => {
    const above = Math.max(0, top - y, y - top - height);
    const far = Math.max(0, left - x, x - left - width) + 100 * above;
    if (best === undefined || far < best.far) best = { index, above, far };
  });
  return best;
}

function headingAbove({ page, paragraphs, outline }: Sheet, index: number): string {
  const y = paragraphs.flat()[index]?.[2] ?? 0;
  return outline.filter((one) => one.page < page || (one.page === page && one.y <= y)).at(-1)?.title ?? "";
}

function articleTitleAt(sheet: Sheet, index: number): string {
  let [heading, from] = [headingAbove(sheet, index), 0];
  for (const paragraph of sheet.paragraphs) {
    if (from <= index && ARTICLE.test(textOf(paragraph))) heading = textOf(paragraph);
    from += paragraph.length;
  }
  const title = ARTICLE.test(heading) ? heading.replace(ARTICLE, "").trim() : "";
  return title.length < MOST.line ? title : `${title.slice(0, MOST.line - 1)}…`;
}

/** As a council cites it: "khoản 2 Điều 3". Outside the articles, the heading above. */
export function clauseAt(sheet: Sheet, index: number): string {
  const heading = headingAbove(sheet, index);
  let [article, clause, from] = [ARTICLE.exec(heading)?.[1], "", 0];
  for (const paragraph of sheet.paragraphs) {
    if (from > index) break;
    const start = `${textOf(paragraph.slice(0, 2))} `;
    const begins = ARTICLE.exec(start)?.[1];
    [article, clause] = begins ? [begins, ""] : [article, CLAUSE.exec(start)?.[1] ?? clause];
    from += paragraph.length;
  }
  if (article) return `${clause && `khoản ${clause} `}Điều ${article}`;
  return heading.length > HEADING_LETTERS ? `${heading.slice(0, HEADING_LETTERS).trimEnd()}…` : heading;
}
