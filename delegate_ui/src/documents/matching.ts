/** Finds typed words among a page's words: `dai bieu` finds "đại biểu", and `đất` does not find "đạt". */

import type { Word } from "../../../hub/client/documents/shelf.ts";
import { fold } from "../../../hub/client/names.ts";

/** From one word of a page up to, but without, another. */
export type Run = readonly [from: number, to: number];
export type Snippet = readonly (readonly [text: string, sought: boolean])[];

const BEFORE = 6;
const AFTER = 12;

export const tokensOf = (text: string): string[] => text.normalize("NFC").toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];

/** "hoà" and "hòa" have the same marks. */
const marks = (token: string): string => [...token.normalize("NFD")].sort().join("");

function same(typed: string, written: string): boolean {
  const plain = fold(typed);
  return plain === fold(written) && (plain === typed || marks(typed) === marks(written));
}

/** Where the typed words stand one after another. */
export function runsOf(words: readonly string[], typed: readonly string[]): Run[] {
  const tokens = words.flatMap((word, at) => tokensOf(word).map((token) => ({ token, at })));
  const runs: Run[] = [];
  for (const [start, { at }] of tokens.entries()) {
    const last = tokens[start + typed.length - 1];
    if (last === undefined || at < (runs.at(-1)?.[1] ?? 0) || typed.length === 0) continue;
    if (typed.every((one, offset) => same(one, tokens[start + offset]?.token ?? ""))) runs.push([at, last.at + 1]);
  }
  return runs;
}

/** What to box on a page. The hub also finds pages on which the words stand apart. */
export function soughtOn(words: readonly Word[], query: string): Run[] {
  const [texts, typed] = [words.map(([text]) => text), tokensOf(query)];
  const together = runsOf(texts, typed);
  return together.length > 0 ? together : [...new Set(typed)].flatMap((one) => runsOf(texts, [one])).sort(([a], [b]) => a - b);
}

export function snippetOf(words: readonly string[], [from, to]: Run): Snippet {
  const before = [...(from > BEFORE ? ["…"] : []), ...words.slice(Math.max(0, from - BEFORE), from), ""];
  const after = ["", ...words.slice(to, to + AFTER), ...(to + AFTER < words.length ? ["…"] : [])];
  return [[before.join(" "), false], [words.slice(from, to).join(" "), true], [after.join(" "), false]];
}
