/** Cuts a page into blocks, from top to bottom: paragraphs that can be set anew, and parts that keep their picture. */

import { type Box, boxOf, linesOf } from "../../../../hub/client/documents/lines.ts";
import { GRID, type Paragraph } from "../../../../hub/client/documents/shelf.ts";

export interface Block {
  readonly kind: "text" | "heading" | "picture";
  /** Where it stands on the page. */
  readonly box: Box;
  readonly words: Paragraph;
  /** The number of a text's first word, counted through the page. */
  readonly first: number;
}

/** A paragraph, or a graphic, which has no words. `top` and `bottom` leave out what may reach into its neighbours. */
interface Part extends Omit<Block, "kind"> {
  readonly top: number;
  readonly bottom: number;
}

/** A graphic that is no higher is a rule or a speck. */
const THICKEST_RULE = 16;
/** White around a picture. */
const PADDING = 12;
/** A narrower picture gets more white at its sides, so that a seal does not fill the screen. */
const NARROWEST_PICTURE = 0.6 * GRID;
/** The height of the margins in which a page's number stands. */
const MARGIN = 0.09 * GRID;
/** The letter of a point, as in "a) Xã". A word such as "ở." may look like one. */
const POINT = /^[a-zđ](?:\)|\. )/u;
const HEADING = /^(?:(?:Điều|Chương|Mục|Phần|Phụ lục) [\dIVXLC]+[a-zđ]?(?:[.:] |$)|[IVX]+\. )/u;

/** Returns the blocks of a page. `graphics` are the boxes that its words do not account for. */
export function blocksOf(paragraphs: readonly Paragraph[], graphics: readonly Box[]): Block[] {
  const blocks: Block[] = [];
  for (const row of rowsOf(partsOf(paragraphs, [...graphics, ...columnsIn(paragraphs)]))) {
    const [only, ...others] = row.filter((part) => !isRule(part));
    const last = blocks.at(-1);
    if (only?.words.length && others.length === 0) {
      if (last && continues(last, only)) {
        blocks[blocks.length - 1] = {
          ...last,
          box: around([last.box, only.box]),
          words: [...last.words, ...only.words],
        };
      } else if (!isPageNumber(only)) blocks.push({ ...only, kind: isHeading(only.words) ? "heading" : "text" });
    } else if (last?.kind === "picture") blocks[blocks.length - 1] = pictureOf([last, ...row]);
    else if (only) blocks.push(pictureOf(row));
  }
  return blocks.map((block) => (block.kind === "picture" ? { ...block, box: padded(block.box) } : block));
}

/** Finds where the text goes back up to begin a column to the right, as from the recipients to the signature. */
function columnsIn(paragraphs: readonly Paragraph[]): Box[] {
  const boxes = paragraphs.filter(({ length }) => length > 0).map((words) => boxOf(words));
  return boxes.flatMap(([x, y, , height], index) => {
    const start =
      boxes
        .slice(0, index)
        .map(([left, , width]) => left + width <= x)
        .lastIndexOf(false) + 1;
    const column = boxes.slice(start, index).filter(([, top, , down]) => y < top + down);
    return column.some(([, top]) => top < y + height) ? [around(column)] : [];
  });
}

function around(boxes: readonly Box[]): Box {
  return boxOf(boxes.map((box) => ["", ...box]));
}

function partsOf(paragraphs: readonly Paragraph[], graphics: readonly Box[]): Part[] {
  const parts: Part[] = graphics.map((box) => ({ box, words: [], first: 0, top: box[1], bottom: box[1] + box[3] }));
  let first = 0;
  for (const words of paragraphs.filter(({ length }) => length > 0)) {
    const box = boxOf(words);
    const leading = Math.min(...words.map(([, , , , height]) => height)) / 3;
    parts.push({ box, words, first, top: box[1] + leading, bottom: box[1] + box[3] - leading });
    first += words.length;
  }
  return parts;
}

/** Groups the parts that stand side by side, as the cells of a table do. */
function rowsOf(parts: Part[]): Part[][] {
  const rows: Part[][] = [];
  let bottom = -Infinity;
  parts.sort((one, other) => one.top - other.top);
  for (const part of parts) {
    if (part.top >= bottom) rows.push([]);
    rows.at(-1)?.push(part);
    bottom = Math.max(bottom, part.bottom);
  }
  return rows;
}

/** Whether a part is the rest of a sentence. A short last line is often stored as a paragraph of its own. */
function continues(block: Block, part: Part): boolean {
  const follows = block.kind === "text" && block.first + block.words.length === part.first;
  if (!follows || /[.;:!?]$/u.test(textOf(block.words))) return false;
  const text = textOf(part.words);
  const endsWithinIndent = part.box[0] + part.box[2] <= block.box[0] && /^\S+[.;:]$/u.test(text);
  return endsWithinIndent || (/^\p{Ll}/u.test(text) && !POINT.test(text));
}

function isRule({ words, box }: Part): boolean {
  return words.length === 0 && box[3] <= THICKEST_RULE;
}

function isPageNumber({ words, top, bottom }: Part): boolean {
  return /^\d{1,4}$/u.test(textOf(words)) && (bottom < MARGIN || top > GRID - MARGIN);
}

/** The words carry no font, so a heading is told by its number or its capitals. */
function isHeading(words: Paragraph): boolean {
  const text = textOf(words);
  if (/\p{Lu}{2}/u.test(text) && !/\p{Ll}/u.test(text)) return true;
  return HEADING.test(text) && linesOf(words).length <= 2 && !/[.;:,]$/u.test(text);
}

function textOf(words: Paragraph): string {
  return words.map(([text]) => text).join(" ");
}

function pictureOf(parts: readonly Omit<Block, "kind">[]): Block {
  const box = around(parts.map((part) => part.box));
  return { kind: "picture", box, words: parts.flatMap(({ words }) => words), first: 0 };
}

function padded([x, y, width, height]: Box): Box {
  const across = Math.min(GRID, Math.max(NARROWEST_PICTURE, width + 4 * PADDING));
  const left = Math.min(GRID - across, Math.max(0, x + (width - across) / 2));
  const top = Math.max(0, y - PADDING);
  return [left, top, across, Math.min(GRID, y + height + PADDING) - top];
}
