/** Decides which article or sentence of another version is the same one. In doubt, none is. */

import { type Section, type Sentence, isAmount, masked, plainOf, titleOf, wordsIn } from "./provisions.ts";

/** An article or a sentence, as it is compared with its siblings. */
interface Part<T> {
  readonly item: T;
  /** The words that say what it is about, with figures masked. */
  readonly name: readonly string[];
  readonly words: readonly string[];
  readonly text: string;
  /** Its text with figures masked. */
  readonly shape: string;
}

const ALIKE = 0.6;
const REWORDED = 0.8;
/** An article with another title is the same only if so many runs of three words are its alone. */
const TELLING_RUNS = 30;

function partOf<T>(item: T, name: readonly string[], words: readonly string[]): Part<T> {
  return { item, name: masked(name), words, text: words.join(" "), shape: masked(words).join(" ") };
}

/** The share of their words that both have, from 0 to 1. */
function likeness(one: readonly string[], other: readonly string[]): number {
  const left = new Map<string, number>();
  for (const word of one) left.set(word, (left.get(word) ?? 0) + 1);
  let shared = 0;
  for (const word of other) {
    const count = left.get(word) ?? 0;
    left.set(word, count - 1);
    if (count > 0) shared++;
  }
  return one.length + other.length === 0 ? 1 : (2 * shared) / (one.length + other.length);
}

/** Whether words were only added, or only removed. */
function isExtended(one: readonly string[], other: readonly string[]): boolean {
  const [short, long] = one.length < other.length ? [one, other] : [other, one];
  let found = 0;
  for (const word of long) if (word === short[found]) found++;
  return found === short.length && (found > 0 || long.length === 0);
}

function score<T>(one: Part<T>, other: Part<T>): number {
  const wording = 2 * likeness(one.name, other.name) + likeness(masked(one.words), masked(other.words));
  return wording + likeness(one.words, other.words) / 100 + Number(one.text === other.text);
}

/** Returns nothing if two fit equally well. */
function closest<T>(part: Part<T>, others: readonly Part<T>[]): Part<T> | undefined {
  const ranked = others.map((other) => ({ other, worth: score(part, other) })).sort((a, b) => b.worth - a.worth);
  return ranked[0]?.worth === ranked[1]?.worth ? undefined : ranked[0]?.other;
}

function only<T>(items: readonly T[]): T | undefined {
  return items.length === 1 ? items[0] : undefined;
}

/** Returns the positions of the figures that tell `old` from parts with the same words, as in "zone 1" and "zone 2". */
function namingFigures<T>(old: Part<T>, olds: readonly Part<T>[]): number[] {
  let twins = olds.filter(({ shape }) => shape === old.shape);
  const places: number[] = [];
  for (const [at, word] of old.words.entries()) {
    const agreeing = twins.filter(({ words }) => words[at] === word);
    if (isAmount(old.words, at) || agreeing.length === twins.length) continue;
    places.push(at);
    twins = agreeing;
  }
  return places;
}

/** Parts that differ at most in amounts are told apart by their order, if none came, went or moved. */
function twinOf<T>(old: Part<T>, before: readonly Part<T>[], after: readonly Part<T>[]): Part<T> | undefined {
  const hasMoved = ({ text }: Part<T>, at: number): boolean =>
    after[at]?.text !== text && after.some((one, place) => one.text === text && before[place]?.text !== text);
  if (before.length === after.length && !before.some(hasMoved)) return after[before.indexOf(old)];
  const isUnique = only(before.filter(({ text }) => text === old.text));
  return isUnique && only(after.filter(({ text }) => text === old.text));
}

/** Whether `next` has most of the words that told `old` from each of its look-alikes. */
function keepsSubject<T>(old: Part<T>, next: Part<T>, olds: readonly Part<T>[]): boolean {
  return olds.every((other) => {
    if (other === old || likeness(old.name, other.name) < ALIKE) return true;
    const isNamesake = old.name.join(" ") === other.name.join(" ");
    const [own = [], theirs = [], now = []] = [old, other, next].map((part) =>
      isNamesake ? masked(part.words) : part.name,
    );
    const telling = own.filter((word) => !theirs.includes(word));
    return telling.length === 0 || 2 * telling.filter((word) => now.includes(word)).length > telling.length;
  });
}

function partnerOf<T>(
  item: T,
  olds: readonly Part<T>[],
  news: readonly Part<T>[],
  fits: (old: Part<T>, next: Part<T>) => boolean,
): T | undefined {
  const old = olds.find((part) => part.item === item);
  if (old === undefined) return undefined;
  const naming = namingFigures(old, olds);
  const isTwin = ({ shape, words }: Part<T>): boolean =>
    shape === old.shape && naming.every((at) => words[at] === old.words[at]);
  if (news.some(isTwin)) return twinOf(old, olds.filter(isTwin), news.filter(isTwin))?.item;
  const isNamed = ({ words }: Part<T>): boolean =>
    naming.every((at) => words.some((word, place) => word === old.words[at] && words[place - 1] === old.words[at - 1]));
  const stood = new Set(olds.map(({ shape }) => shape));
  const reworded = news.filter((next) => !stood.has(next.shape) && isNamed(next) && fits(old, next));
  const next = closest(old, reworded);
  const rivals = olds.filter((other) => other.shape !== old.shape || isTwin(other));
  return next && closest(next, rivals) === old && keepsSubject(old, next, olds) ? next.item : undefined;
}

function runsOf(section: Section): Set<string> {
  const words = masked(plainOf(wordsIn(section))).slice(titleOf(section).length);
  return new Set(words.slice(2).map((word, at) => `${words[at]} ${words[at + 1]} ${word}`));
}

function keepsOwnText(old: Section, next: Section, olds: readonly Section[]): boolean {
  const elsewhere = new Set(olds.flatMap((other) => (other === old ? [] : [...runsOf(other)])));
  const [own, now] = [[...runsOf(old)].filter((run) => !elsewhere.has(run)), runsOf(next)];
  return own.length >= TELLING_RUNS && own.filter((run) => now.has(run)).length >= REWORDED * own.length;
}

/** An article is known by its title and text, wherever it stands and whatever its number. */
export function sameSection(section: Section, olds: readonly Section[], news: readonly Section[]): Section | undefined {
  if (section.kind === "opening") return news[0];
  const partsOf = (sections: readonly Section[]): Part<Section>[] =>
    sections.filter(({ kind }) => kind === section.kind).map((one) => partOf(one, titleOf(one), plainOf(wordsIn(one))));
  // An article without a title begins with a sentence, which may be amended like any other.
  const isUntitled = /[.:;]$/u.test(section.sentences[0]?.words.at(-1)?.text ?? "");
  return partnerOf(section, partsOf(olds), partsOf(news), (old, next) => {
    if (isExtended(old.name, next.name)) return true;
    if (next.item.number !== section.number) return false;
    return (isUntitled && likeness(old.name, next.name) >= REWORDED) || keepsOwnText(section, next.item, olds);
  });
}

/** A table's figure says nothing alone, so it is compared together with the words before it. */
function partsUnder({ sentences }: Section, parent: Sentence | undefined): Part<Sentence>[] {
  let row: string[] = [];
  return sentences
    .filter((sentence) => sentence.parent === parent)
    .map((sentence) => {
      const own = plainOf(sentence.words);
      const isFigure = masked(own).every((word) => word === "#");
      const words = isFigure ? [...row, ...own] : own;
      if (!isFigure) row = own;
      return partOf(sentence, words, words);
    });
}

const textOf = ({ words }: Sentence): string => plainOf(words).join(" ");

/** A sentence stays under its own clause or point. It may also gain or lose one, if it is unique and unchanged. */
export function sameSentence(sentence: Sentence, old: Section, next: Section): Sentence | undefined {
  const parent = sentence.parent && sameSentence(sentence.parent, old, next);
  const siblings = sentence.parent && !parent ? [] : partsUnder(next, parent);
  const found = partnerOf(sentence, partsUnder(old, sentence.parent), siblings, (one, other) => {
    const isLong = Math.min(one.name.length, other.name.length) >= 4;
    return likeness(one.name, other.name) >= ALIKE || (isLong && isExtended(one.name, other.name));
  });
  if (found) return found;
  const [before, after] = [old, next].map(({ sentences }) =>
    only(sentences.filter((one) => textOf(one) === textOf(sentence))),
  );
  return before && after && Boolean(before.parent) !== Boolean(after.parent) ? after : undefined;
}

/** Whether `next` is a look-alike of `old` that only came over from elsewhere in the old version. */
export function cameOver(old: Sentence, next: Sentence, olds: readonly Section[], news: readonly Section[]): boolean {
  if (masked(plainOf(old.words)).join(" ") === masked(plainOf(next.words)).join(" ")) return false;
  const text = textOf(next);
  const count = (sections: readonly Section[]): number =>
    sections.flatMap(({ sentences }) => sentences).filter((one) => textOf(one) === text).length;
  return count(news) <= count(olds);
}
