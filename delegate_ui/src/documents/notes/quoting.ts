/** Finds a note by what it has kept of a version that is withdrawn or not on the device. Only one amount may differ. */

import type { Found } from "./finding.ts";
import type { Anchor } from "./note.ts";
import { type Section, endsSentence, isAmount, masked, plain, plainOf, titleOf, wordsIn } from "./provisions.ts";

/** Fewer words in a row than this stand anywhere in a resolution. */
const TELLING = 6;
const AROUND = 3;
const LABEL = /^(?:\d{1,2}[a-zđ]?\.|[a-zđ]\d?\)|[IVX]+\.)$/u;

/** A note's words and their neighbours, without the numbers of articles, clauses and points. */
interface Quote {
  /** The nearest first. */
  readonly before: readonly string[];
  readonly words: readonly string[];
  readonly after: readonly string[];
  /** How many of the neighbours on each side belong to the same sentence. */
  readonly own: readonly [before: number, after: number];
}

function quoteOf({ before = "", quote = "", after = "" }: Anchor): Quote {
  const all = [before, quote, after].flatMap((text, side) => text.split(" ").map((word) => ({ word, side })));
  const isLabel = (at: number): boolean =>
    LABEL.test(all[at]?.word ?? "") || (plain(all[at]?.word ?? "") === "điều" && LABEL.test(all[at + 1]?.word ?? ""));
  const kept = [...all.keys()].filter((at) => !isLabel(at) && plain(all[at]?.word ?? ""));
  const [left = [], middle = [], right = []] = [0, 1, 2].map((side) => kept.filter((at) => all[at]?.side === side));
  const isCut = (at: number): boolean => isLabel(at) || isLabel(at + 1) || endsSentence(all[at]?.word ?? "");
  const isJoined = (from = 0, to = 0): boolean => !all.some((_, at) => from <= at && at < to && isCut(at));
  const wordsAt = (places: number[]): string[] => places.map((at) => plain(all[at]?.word ?? ""));
  return {
    before: wordsAt(left).reverse(),
    words: wordsAt(middle),
    after: wordsAt(right),
    own: [
      left.filter((at) => isJoined(at, middle[0])).length,
      right.filter((at) => isJoined(middle.at(-1), at)).length,
    ],
  };
}

function hasHeading(section: Section, heading: string, read: (words: readonly string[]) => readonly string[]): boolean {
  const sentence = heading.split(/[.;!?] (?=\p{Lu})/u)[0] ?? "";
  const isCut = sentence.endsWith("…");
  const wanted = sentence
    .split(" ")
    .map(plain)
    .filter(Boolean)
    .slice(0, isCut ? -1 : undefined);
  const title = titleOf(section).slice(0, isCut ? wanted.length : undefined);
  return read(title).join(" ") === read(wanted).join(" ");
}

/** Returns where the note may stand, and whether that is surely its own article. */
function candidates({ heading, clause = "" }: Anchor, sections: readonly Section[]): [Section[], boolean] {
  const number = /Điều (\S+)$/u.exec(clause)?.[1];
  const articles = sections.filter(({ kind }) => kind === "article");
  if (number === undefined) return [sections.filter(({ kind }) => kind !== "article"), false];
  const numbered = articles.filter((section) => section.number === number);
  if (!heading) return [numbered, false];
  const named = articles.filter((section) => hasHeading(section, heading, (words) => words));
  if (named.length > 0) return [named, named.length === 1];
  return [numbered.filter((section) => hasHeading(section, heading, masked)), false];
}

function agreeing(words: readonly string[], wordAt: (step: number) => string | undefined): number {
  const first = words.findIndex((word, step) => word !== wordAt(step));
  return first < 0 ? words.length : first;
}

function repeats(words: readonly string[], wordAt: (step: number) => string | undefined): boolean {
  return words.length >= AROUND && agreeing(words, wordAt) === words.length;
}

export function findQuote(anchor: Anchor, sections: readonly Section[]): Found | undefined {
  const { before, words, after, own } = quoteOf(anchor);
  const [within, isSure] = candidates(anchor, sections);
  const allowed = new Set(within.flatMap(wordsIn));
  const tokens = sections.flatMap(wordsIn);
  const [text, shape] = [plainOf(tokens), masked(words)];
  const shapes = masked(text);
  const matches = tokens.flatMap((token, at) => {
    if (words.length === 0 || !allowed.has(token) || shape.some((word, step) => word !== shapes[at + step])) return [];
    const changes = words.filter((word, step) => word !== text[at + step]).length;
    if (words.some((word, step) => word !== text[at + step] && !isAmount(text, at + step))) return [];
    const left = agreeing(before, (step) => text[at - 1 - step]);
    const right = agreeing(after, (step) => text[at + words.length + step]);
    const isTelling = words.length + own[0] + own[1] >= TELLING || Math.max(left, right) >= AROUND;
    const fits = isSure ? isTelling : left === before.length && right === after.length;
    if (!fits || changes > 1 || left < own[0] || right < own[1]) return [];
    // With another figure, these may be the words of the sentence that stood next to the note's.
    const [start, end] = [at - own[0], at + words.length + own[1]];
    const wasBefore = left < before.length && repeats(before.slice(own[0]), (step) => text[end - 1 - step]);
    const wasAfter = right < after.length && repeats(after.slice(own[1]), (step) => text[start + step]);
    if (changes > 0 && (wasBefore || wasAfter)) return [];
    return [{ words: tokens.slice(at, at + words.length), changed: changes > 0, score: left + right - changes }];
  });
  const [best, second] = matches.sort((a, b) => b.score - a.score);
  return best && best.score !== second?.score ? { words: best.words, changed: best.changed } : undefined;
}
