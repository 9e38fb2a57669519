/** Words on a page, as lines and as boxes. */

import { GRID, type Word } from "./shelf.ts";

export type Box = readonly [x: number, y: number, width: number, height: number];

/** Splits words in reading order where the next one does not continue the line. */
export function linesOf(words: readonly Word[]): Word[][] {
  const lines: Word[][] = [];
  for (const word of words) {
    const line = lines.at(-1);
    const last = line?.at(-1);
    if (line && last && continues(last, word)) line.push(word);
    else lines.push([word]);
  }
  return lines;
}

function continues([, lastX, lastY, , lastHeight]: Word, [, x, y, , height]: Word): boolean {
  return x > lastX && y < lastY + lastHeight * 0.75 && lastY < y + height * 0.75;
}

/** The smallest box around some words. */
export function boxOf(words: readonly Word[]): Box {
  const left = Math.min(...words.map(([, x]) => x));
  const top = Math.min(...words.map(([, , y]) => y));
  const right = Math.max(...words.map(([, x, , width]) => x + width));
  const bottom = Math.max(...words.map(([, , y, , height]) => y + height));
  return [left, top, right - left, bottom - top];
}

const share = (parts: number): string => `${(parts / GRID) * 100}%`;

/** The style that puts a child of `PageView` on a box. */
export function placed([x, y, width, height]: Box): Record<string, string> {
  return { position: "absolute", left: share(x), top: share(y), width: share(width), height: share(height) };
}
