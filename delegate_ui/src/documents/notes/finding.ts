/** Finds a note's words again in another version: moved, renumbered or slightly changed. */

import type { Paragraph } from "../../../../hub/client/documents/shelf.ts";
import type { Span } from "./anchors.ts";
import type { Anchor } from "./note.ts";

export interface Match {
  readonly span: Span;
  /** Words inserted, deleted or replaced. */
  readonly changed: number;
  readonly score: number;
  /** No other page can do much better. */
  readonly sure: boolean;
}

/** The span begins on `page`, and may run on into the next. */
export interface Found extends Match {
  readonly page: number;
}

const MOST_CHANGED = 1 / 3;
/** Fewer words in a row than this stand anywhere in a resolution. */
const TELLING = 6;
const AROUND_CHANGED = 3;
/** A clause that is inserted moves the old neighbours away by some words. */
const NEAR = 60;
/** After a match, so many further pages each way are looked through for a better one. */
const BEYOND = 10;

const plain = (word: string): string => word.normalize("NFC").toLowerCase().replace(/^\p{P}+|\p{P}+$/gu, "");
const tokens = (text = ""): string[] => text.split(" ").filter(Boolean).map(plain);

/** For each end in the text, the start from which it differs least from the quote (Sellers' algorithm). */
function* alignments(quote: readonly string[], text: readonly string[]): Generator<{ span: Span; changed: number }> {
  let costs = Array.from({ length: quote.length + 1 }, (_, length) => length);
  let starts = costs.map(() => 0);
  for (const [at, word] of text.entries()) {
    const [nextCosts, nextStarts] = [[0], [at + 1]];
    quote.forEach((own, index) => {
      const [replaced, added, dropped] = [(costs[index] ?? 0) + Number(own !== word), (costs[index + 1] ?? 0) + 1, (nextCosts[index] ?? 0) + 1];
      const least = Math.min(replaced, added, dropped);
      nextCosts.push(least);
      nextStarts.push((least === replaced ? starts[index] : least === added ? starts[index + 1] : nextStarts[index]) ?? 0);
    });
    [costs, starts] = [nextCosts, nextStarts];
    yield { span: [starts.at(-1) ?? 0, at + 1], changed: costs.at(-1) ?? 0 };
  }
}

/** How many pairs of neighbours in `words` are neighbours in `text` too. */
function pairsIn(words: readonly string[], text: readonly string[]): number {
  return words.slice(1).filter((word, at) => text.some((one, index) => one === word && text[index - 1] === words[at])).length;
}

/** The best match that begins before word `within`. Changed words count only where their neighbours agree. */
export function matchIn(anchor: Anchor, words: readonly string[], within = words.length): Match | undefined {
  const [quote, before, after, text] = [tokens(anchor.quote), tokens(anchor.before).reverse(), tokens(anchor.after), words.map(plain)];
  const known = before.length + after.length;
  let best: Match | undefined;
  for (const { span, changed } of alignments(quote, text)) {
    if (changed > quote.length * MOST_CHANGED || span[0] >= within) continue;
    const around = before.filter((word, at) => word === text[span[0] - 1 - at]).length + after.filter((word, at) => word === text[span[1] + at]).length;
    const near = (): number => pairsIn(before, text.slice(Math.max(0, span[0] - NEAR), span[0]).reverse()) + pairsIn(after, text.slice(span[1], span[1] + NEAR));
    const agrees = changed === 0 ? around >= Math.min(known, TELLING - quote.length) : Math.max(around, near()) >= Math.min(known, AROUND_CHANGED);
    const score = quote.length - 2 * changed + around;
    if (agrees && score > (best?.score ?? 0)) best = { span, changed, score, sure: changed === 0 && around === known };
  }
  return best;
}

/** Looks from the note's old page outwards, so that as a rule few pages are fetched. */
export async function findAgain(anchor: Anchor, pages: number, wordsOf: (page: number) => Promise<readonly Paragraph[]>): Promise<Found | undefined> {
  if (!anchor.quote) return undefined;
  const texts = async (page: number): Promise<string[]> => (page > pages ? [] : (await wordsOf(page)).flat().map(([text]) => text));
  const order = Array.from({ length: pages }, (_, index) => index + 1).sort((a, b) => Math.abs(a - anchor.page) - Math.abs(b - anchor.page));
  let best: Found | undefined;
  for (const page of order) {
    const own = await texts(page);
    const match = matchIn(anchor, [...own, ...(await texts(page + 1))], own.length);
    if (match && match.score > (best?.score ?? 0)) best = { ...match, page };
    if (best && (best.sure || Math.abs(page - anchor.page) > Math.abs(best.page - anchor.page) + BEYOND)) break;
  }
  return best;
}
