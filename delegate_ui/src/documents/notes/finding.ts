/** Finds a note's words in another version: first their article, then their sentence, then the words themselves. */

import type { Anchor } from "./note.ts";
import { cameOver, sameSection, sameSentence } from "./pairing.ts";
import { type Section, type Sentence, type Token, masked, plain, plainOf } from "./provisions.ts";
import { findQuote } from "./quoting.ts";

export interface Found {
  /** They may run on into the next page. */
  readonly words: readonly Token[];
  readonly changed: boolean;
}

const tokensOf = ({ label, words }: Sentence): Token[] => [...label, ...words];

/** Returns the words that the note was written on. */
function markedIn(anchor: Anchor, sections: readonly Section[]): Set<Token> {
  const split = (text = ""): string[] => text.split(" ").map(plain).filter(Boolean);
  const words = sections
    .flatMap(({ sentences }) => sentences.flatMap(tokensOf))
    .filter((word) => word.page === anchor.page && word.plain);
  const [quote, before] = [split(anchor.quote), split(anchor.before).reverse()];
  // A mark may include the page's number, which is no word of the text.
  const runs = [quote, quote.slice(1), quote.slice(0, -1)].filter((run) => run.length > 0);
  for (const run of runs) {
    const starts = [...words.keys()].filter((at) => run.every((word, step) => words[at + step]?.plain === word));
    const distance = (at: number): number =>
      Math.abs((words[at]?.y ?? 0) - anchor.y) -
      before.filter((word, step) => words[at - 1 - step]?.plain === word).length;
    const [start] = starts.sort((a, b) => distance(a) - distance(b));
    if (start !== undefined) return new Set(words.slice(start, start + run.length));
  }
  return new Set();
}

/** Returns for each word of `old` its position in `next`, or -1 (a longest common subsequence). */
function align(old: readonly string[], next: readonly string[]): number[] {
  const width = next.length + 1;
  const lengths = new Uint16Array((old.length + 1) * width);
  const length = (a: number, b: number): number => lengths[a * width + b] ?? 0;
  for (let a = old.length - 1; a >= 0; a--) {
    for (let b = next.length - 1; b >= 0; b--) {
      lengths[a * width + b] =
        old[a] === next[b] ? length(a + 1, b + 1) + 1 : Math.max(length(a + 1, b), length(a, b + 1));
    }
  }
  let b = 0;
  return old.map((word, a) => {
    while (b < next.length && word !== next[b] && length(a, b + 1) > length(a + 1, b)) b++;
    return word === next[b] ? b++ : -1;
  });
}

interface Piece {
  readonly sentence: Sentence;
  readonly words: readonly Token[];
  /** How many marked words are still there. A figure counts even if it was amended. */
  readonly kept: number;
}

function carry(marked: ReadonlySet<Token>, old: Sentence, next: Sentence): Piece {
  const places = align(masked(plainOf(old.words)), masked(plainOf(next.words)));
  const [first, last] = [
    old.words.findIndex((w) => marked.has(w)),
    old.words.map((w) => marked.has(w)).lastIndexOf(true),
  ];
  const label = old.label.some((word) => marked.has(word)) ? next.label : [];
  if (first < 0) return { sentence: next, words: label, kept: 0 };
  // A replaced word at either end stands for all that replaces it.
  const [start = -1, end = -1] = [places[first], places[last]];
  const from = start >= 0 ? start : Math.max(-1, ...places.slice(0, first)) + 1;
  const to = end >= 0 ? end + 1 : (places.slice(last).find((place) => place >= 0) ?? next.words.length);
  const kept = places.slice(first, last + 1).filter((place) => place >= 0).length;
  return { sentence: next, words: [...label, ...next.words.slice(from, to)], kept };
}

/** Of a mark whose sentences were parted, only the greatest piece and its neighbours are shown. */
function together(pieces: readonly Piece[], news: readonly Section[]): Piece[] {
  const order = news.flatMap(({ sentences }) => sentences);
  const [main] = [...pieces].sort((a, b) => b.kept - a.kept);
  const place = ({ sentence }: Piece): number => order.indexOf(sentence);
  const near = pieces.filter((piece) => main && Math.abs(place(piece) - place(main)) <= pieces.length);
  return near.sort((a, b) => place(a) - place(b));
}

function follow(marked: ReadonlySet<Token>, olds: readonly Section[], news: readonly Section[]): Found | undefined {
  const isMarked = (sentence: Sentence): boolean => tokensOf(sentence).some((word) => marked.has(word));
  const touched = olds.filter(({ sentences }) => sentences.some(isMarked));
  const pieces = touched.flatMap((section) => {
    const same = sameSection(section, olds, news);
    return section.sentences.filter(isMarked).flatMap((old) => {
      const next = same && sameSentence(old, section, same);
      return next && !cameOver(old, next, olds, news) ? [carry(marked, old, next)] : [];
    });
  });
  const shown = together(pieces, news);
  const before = touched.flatMap(({ sentences }) =>
    sentences.flatMap(({ words }) => words.filter((w) => marked.has(w))),
  );
  const after = shown.flatMap(({ sentence, words }) => words.filter((word) => !sentence.label.includes(word)));
  const words = shown.flatMap((piece) => piece.words);
  if (words.length === 0 || 2 * shown.reduce((sum, { kept }) => sum + kept, 0) < before.length) return undefined;
  return { words, changed: plainOf(before).join(" ") !== plainOf(after).join(" ") };
}

/** `olds` is the version that the note was written on, unless that can no longer be read. */
export function findAgain(
  anchor: Anchor,
  olds: readonly Section[] | undefined,
  news: readonly Section[],
): Found | undefined {
  if (!anchor.quote) return undefined;
  const marked = markedIn(anchor, olds ?? []);
  return olds && marked.size > 0 ? follow(marked, olds, news) : findQuote(anchor, news);
}
