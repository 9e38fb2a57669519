/** The counts of a vote, in which everybody stands exactly once. */

import type { Word } from "../catalogue.ts";
import type { Form, Unreached, VotePart } from "../protocol.ts";

/** The counts of a vote; present = for + against + abstain + invalid + silent + unissued + unreached, and present + absent = everybody. */
export interface Counts {
  readonly for: number;
  readonly against: number;
  readonly abstain: number;
  readonly silent: number;
  readonly absent: number;
  /** Those of `absent` who came, and whom a closed sitting shuts out. */
  readonly shutOut?: number;
  /** Present at a verifiable vote without a ballot. */
  readonly unissued?: number;
  /** Present and not reached, by reason. */
  readonly unreached?: VotePart["unreached"];
  /** Of paper ballots only. */
  readonly invalid?: number;
  /** Unless it is a named vote. */
  readonly form?: Form;
}

const UNREACHED: readonly Unreached[] = ["cut_off", "maybe_cut_off", "unreported"];

/** Those who were present and could not be reached, with the word for each reason that applies. */
export function unreachedRows({ unreached }: Pick<Counts, "unreached">): readonly { word: Word; count: number }[] {
  return UNREACHED.map((why) => ({ word: `words.unreached.${why}` as const, count: unreached?.[why] ?? 0 })).filter(({ count }) => count > 0);
}

export function unreachedIn(counts: Pick<Counts, "unreached">): number {
  return unreachedRows(counts).reduce((all, { count }) => all + count, 0);
}

export function present(counts: Counts): number {
  return counts.for + counts.against + counts.abstain + (counts.invalid ?? 0) + counts.silent + (counts.unissued ?? 0) + unreachedIn(counts);
}

export function everybody(counts: Counts): number {
  return present(counts) + counts.absent;
}

/** Where a number of delegates stands on the scale, in percent of the track. */
export function place(count: number, all: number): number {
  if (all <= 0) return 0;
  return Math.min(100, Math.round((count / all) * 10_000) / 100);
}

const SILENT: Readonly<Record<Form, Word>> = {
  named: "words.silent", secret: "words.silent_ballots", paper: "words.silent_ballots", hands: "words.silent_hands",
};

/** Who chose nothing, whose ballot was invalid, who was not there: never in one figure. */
export function apart({ silent, unissued, unreached, invalid, absent, shutOut = 0, form = "named" }: Counts): readonly { word: Word; count: number }[] {
  const spoilt = invalid ? [{ word: "words.invalid" as const, count: invalid }] : [];
  const without = unissued ? [{ word: "words.unissued" as const, count: unissued }] : [];
  const outside = shutOut ? [{ word: "words.seat_shut_out" as const, count: shutOut }] : [];
  return [{ word: SILENT[form], count: silent }, ...unreachedRows({ unreached }), ...without, ...spoilt, { word: "words.absent", count: absent - shutOut }, ...outside];
}

/** "61 + 9 + 7 + 3 + 5": the proof that nobody is missing from the result. */
export function sum(counts: Counts): string {
  return [counts.for, counts.against, counts.abstain, ...apart(counts).map(({ count }) => count)].join(" + ");
}
