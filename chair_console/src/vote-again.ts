/** Gold offers to vote again if nobody voted, or if those who were not reached could have decided. */

import { forRecord } from "../../hub/client/catalogue.ts";
import { unreachedIn } from "../../hub/client/parts/bars.ts";
import type { VotePart } from "../../hub/client/protocol.ts";
import { unreachedNote } from "../../hub/client/unreached.ts";
import { type NextAct, STEP } from "./act.ts";
import { asks } from "./asking.ts";
import type { Facts } from "./facts.ts";
import { byHandsStep } from "./hands.ts";
import { type Phrase, say } from "./words.ts";

interface Doubt {
  readonly small: Phrase;
  readonly bold: Phrase;
  /** The reason for the annulment, as the record keeps it. */
  readonly reason: string;
}

function nobodyVoted({ tally, sheet_result: sheet, present }: VotePart): boolean {
  return tally ? tally.not_voted === present : sheet?.returned === 0;
}

function doubtOf(vote: VotePart): Doubt | undefined {
  if (vote.unreached_decide) {
    const reason = forRecord(() => say("desk.again.unreached_reason"));
    return { small: ["desk.again.could_change"], bold: ["desk.again.unreached", { count: unreachedIn(vote) }], reason };
  }
  if (!nobodyVoted(vote)) return undefined;
  const reason = forRecord(() => say("desk.again.nobody_reason"));
  return { small: ["desk.box.mind"], bold: ["desk.again.nobody_reason"], reason };
}

/**
 * Returns what gold does in place of `declare`, or undefined if nothing speaks against declaring.
 * The chair may skip the offer. If a repeat fails for the same reason, gold declares, but only when held.
 */
export function voteAgainOrWarn(f: Facts, vote: VotePart, declare: NextAct): NextAct | undefined {
  const doubt = doubtOf(vote);
  if (doubt === undefined) return undefined;
  const { small, bold, reason } = doubt;
  const act = `${STEP}again:${vote.id}`;
  if (f.passedOver?.has(act) || f.passedOver?.has(byHandsStep(vote))) return { ...declare, small, bold };
  const tried = f.votes?.votes[vote.repeats ?? ""]?.reason === reason;
  if (tried) return { ...declare, mode: "allowed", small, bold };
  const consequence = [unreachedNote(vote), say("desk.ask_repeat_by_hands_then", { title: vote.title, reason })];
  const does = asks({
    title: ["desk.again.ask"],
    consequence: consequence.filter(Boolean).join(". "),
    danger: ["desk.repeat_vote"],
    run: () => ({ do: "AnnulVote", vote: vote.id, reason }),
    after: [{ do: "RepeatVote", vote: vote.id }],
  });
  return { mode: "now", act, icon: "undo", label: ["desk.repeat_vote"], small, bold, does };
}
