/** Ranks the pages on the device for a sentence that none of them has word for word. */

import { type Run, pairsOn, snippetOf, joinRuns } from "./matching.ts";
import type { PageHit } from "./search.ts";

export interface PageWords {
  readonly version: number;
  readonly page: number;
  readonly words: readonly string[];
}

const MAX_PAGES = 20;
/** Of a sentence's pairs, about half straddle two words and are seldom found. */
const CLOSE_SHARE = 1 / 3;

export function rankPages(pages: readonly PageWords[], typed: readonly string[]): PageHit[] {
  const matches = pages
    .map((page) => ({ ...page, pairs: pairsOn(page.words, typed) }))
    .filter(({ pairs }) => pairs.size > 0);
  const counts = new Map<string, number>();
  for (const pair of matches.flatMap(({ pairs }) => [...pairs.keys()])) counts.set(pair, (counts.get(pair) ?? 0) + 1);
  const scored = matches.map((match) => ({
    ...match,
    score: [...match.pairs.keys()].reduce((sum, pair) => sum + Math.log(1 + pages.length / (counts.get(pair) ?? 1)), 0),
  }));
  return scored
    .sort((a, b) => b.score - a.score)
    .slice(0, MAX_PAGES)
    .map(({ version, page, words, pairs }) => ({
      version,
      page,
      snippet: snippetOf(words, joinRuns(pairs)[0] as Run),
      close: pairs.size >= (typed.length - 1) * CLOSE_SHARE,
    }));
}
