/** Reads the pages of a version as articles and their sentences, without the numbers that a revision shifts. */

import type { Paragraph } from "../../../../hub/client/documents/shelf.ts";

export interface Token {
  readonly text: string;
  /** Without case and punctuation. */
  readonly plain: string;
  readonly page: number;
  /** Counted through its page. */
  readonly index: number;
  readonly y: number;
}

export interface Sentence {
  /** The number before it, such as "Điều 3." or "a)". */
  readonly label: readonly Token[];
  readonly words: Token[];
  /** The first sentence of the clause or point that it belongs to. */
  readonly parent: Sentence | undefined;
}

/** An article, or what stands under another heading or before the first. Its first sentence is its title. */
export interface Section {
  readonly kind: "opening" | "article" | "other";
  readonly number: string;
  readonly sentences: Sentence[];
}

const ARTICLE = /^điều (\d+[a-zđ]?) ?[.:](?= |$)/iu;
const HEADING =
  /^(?:(?:Chương|CHƯƠNG|Mục|MỤC|Phần|PHẦN) [IVXL\d]+\b\S*|[IVX]+\.|Phụ lục(?= [IVX\d]|$)|PHỤ LỤC|Nơi nhận:)/u;
const CLAUSE = /^\d{1,2}[a-zđ]?\.(?= )/u;
const POINT = /^[a-zđ]\d?\)(?= )/u;

export const plain = (word: string): string =>
  word
    .normalize("NFC")
    .toLowerCase()
    .replaceAll(/^\p{P}+|\p{P}+$/gu, "");

export const plainOf = (words: readonly Token[]): string[] => words.map((word) => word.plain);

/** Makes all figures alike, because an amendment most often changes only those. */
export const masked = (words: readonly string[]): string[] => words.map((word) => (/^\d/u.test(word) ? "#" : word));

/** Tells a sum of money from a figure that may name something, such as a zone, a grade or an age. */
export const isAmount = (words: readonly string[], at: number): boolean =>
  /^(?:\d{1,3}[.,]\d{3}|\d\S* (?:đồng|nghìn|triệu|tỷ))/u.test(words.slice(at, at + 2).join(" "));

export const endsSentence = (word: string): boolean => /[.;!?]["”)]?$/u.test(word);

/** Drops the page numbers, and joins a paragraph that runs over a page's end. */
function paragraphsOf(pages: readonly (readonly Paragraph[])[]): Token[][] {
  const all: Token[][] = [];
  for (const [at, paragraphs] of pages.entries()) {
    let index = 0;
    const page = at + 1;
    const own = paragraphs
      .map((words) => words.map(([text, , y]) => ({ text, plain: plain(text), page, index: index++, y })))
      .filter((words, place) => {
        const isEdge = place === 0 || place === paragraphs.length - 1;
        return words.length > 0 && !(isEdge && plainOf(words).join("") === String(page));
      });
    const [last, first] = [all.at(-1), own[0]];
    if (last && first && runsOn(last, first)) last.push(...(own.shift() ?? []));
    all.push(...own);
  }
  return all;
}

const startOf = (words: readonly Token[]): string =>
  words
    .slice(0, 3)
    .map(({ text }) => text.normalize("NFC"))
    .join(" ");

function runsOn(last: readonly Token[], next: readonly Token[]): boolean {
  const start = startOf(next);
  if (/[.;:!?]$/u.test(last.at(-1)?.text ?? "")) return false;
  if ([ARTICLE, HEADING, CLAUSE, POINT].some((mark) => mark.test(start))) return false;
  return /^\p{Ll}/u.test(start) || (last.length > 6 && !ARTICLE.test(startOf(last)));
}

function splitSentences(words: readonly Token[]): Token[][] {
  const sentences: Token[][] = [[]];
  for (const [at, word] of words.entries()) {
    if (endsSentence(words[at - 1]?.text ?? "") && /^\p{Lu}/u.test(word.text)) sentences.push([]);
    if (word.plain) sentences.at(-1)?.push(word);
  }
  return sentences;
}

export function sectionsOf(pages: readonly (readonly Paragraph[])[]): Section[] {
  let section: Section = { kind: "opening", number: "", sentences: [] };
  const sections = [section];
  let clause: Sentence | undefined;
  let point: Sentence | undefined;
  for (const paragraph of paragraphsOf(pages)) {
    const start = startOf(paragraph);
    const [article, heading, isClause, isPoint] = [ARTICLE, HEADING, CLAUSE, POINT].map((mark) => mark.exec(start));
    if (article || heading) {
      section = { kind: article ? "article" : "other", number: article?.[1] ?? "", sentences: [] };
      sections.push(section);
    }
    if (article || heading || isClause) [clause, point] = [undefined, undefined];
    if (isPoint) point = undefined;
    const length = (article ?? heading ?? isClause ?? isPoint)?.[0].split(" ").length ?? 0;
    for (const [at, words] of splitSentences(paragraph.slice(length)).entries()) {
      const sentence: Sentence = { label: at ? [] : paragraph.slice(0, length), words, parent: point ?? clause };
      if (words.length + sentence.label.length > 0) section.sentences.push(sentence);
      if (at === 0 && isClause) clause = sentence;
      if (at === 0 && isPoint) point = sentence;
    }
  }
  return sections;
}

export const wordsIn = ({ sentences }: Section): Token[] => sentences.flatMap(({ words }) => words);

export const titleOf = ({ kind, sentences }: Section): string[] =>
  kind === "opening" ? [] : plainOf(sentences.find(({ words }) => words.length > 0)?.words ?? []);
