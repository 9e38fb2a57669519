/** Word a result the same way on every screen: what was decided, and by which share. */

import { type Word, text } from "./catalogue.ts";
import { numberOf } from "./figures.ts";
import { percent } from "./format.ts";
import type { AgendaPart, PastVoteShape, ResultShape, VotePart } from "./protocol.ts";
import { itemOf } from "./series.ts";
import { language } from "./theme.ts";

export type Decided = Pick<VotePart | PastVoteShape, "kind" | "rule">;

/** A ballot on persons has no verdict, and a vote of no known kind a bare one. */
function decidedThing({ kind = "other" }: Decided): Word | undefined {
  const isUnnamed =
    kind === "other" || kind === "election" || kind === "confidence_rating" || kind === "confidence_vote";
  return isUnnamed ? undefined : `words.decided_${kind}`;
}

/** Return "THÔNG QUA SỬA ĐỔI" and the like. A vote of no known kind gets the bare verdict. */
export function verdictText(vote: Decided, passed: boolean): string {
  const verdict = text(passed ? "words.adopted" : "words.rejected");
  const thing = decidedThing(vote);
  return thing === undefined ? verdict : text("words.verdict", { verdict, thing: text(thing) });
}

/** Return the verdict as a list or a sentence writes it: "Thông qua sửa đổi". */
export function plainVerdict(vote: Decided, passed: boolean): string {
  const verdict = verdictText(vote, passed);
  return verdict.charAt(0) + verdict.slice(1).toLowerCase();
}

/** Return "Mục 3 · THÔNG QUA SỬA ĐỔI", for a place that does not show the vote. A ballot on persons has no such line. */
export function verdictLine(agenda: AgendaPart | undefined, vote: VotePart): string | undefined {
  const declared = vote.stage === "declared" && vote.sheet === undefined ? vote.result : undefined;
  const verdict = vote.stage === "annulled" ? text("words.annulled") : declared && verdictText(vote, declared.passed);
  const number = numberOf(agenda, itemOf(vote));
  return verdict && number !== undefined ? `${text("words.item", { number })} · ${verdict}` : verdict;
}

/** Return the share of those in favour, with the number of people that the vote's rule counts. */
export function shareText({ rule }: Decided, result: ResultShape, inFavour: number): string {
  const share = percent(inFavour, result.base, language.value);
  return text(`words.share_of_${rule?.base ?? "total"}`, { share, base: result.base });
}
