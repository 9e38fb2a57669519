/** What the desk says and offers after the journal has lost acknowledged events. */

import { moment } from "../../hub/client/format.ts";
import type { LossShape, LostVoteShape, VotesPart } from "../../hub/client/protocol.ts";
import { type NextAct, DUE } from "./act.ts";
import type { Doing } from "./asking.ts";
import { type Facts, type Shown, inGroup } from "./facts.ts";
import type { Phase } from "./phase.ts";
import { attemptOf } from "./tally.ts";
import type { Phrase, Words } from "./words.ts";

const MAX_RESTORED_LINES = 3;

export interface LossLine {
  readonly title: Words;
  readonly facts: readonly Phrase[];
}

export interface LossReport {
  readonly headline: Phrase;
  readonly notes: readonly Phrase[];
  readonly lines: readonly LossLine[];
}

/** Describe a loss: every vote that needs attention, and the latest of those that were restored. */
export function lossReport(loss: LossShape, votes?: VotesPart): LossReport {
  const restored = loss.votes.filter((vote) => vote.effect === "restored");
  const others = loss.votes.filter((vote) => vote.effect !== "restored");
  const notes: Phrase[] = [];
  if (!loss.certain) notes.push(["desk.loss_uncertain"]);
  if (!loss.restored) notes.push(["desk.loss_check_rest"]);
  if (restored.length > MAX_RESTORED_LINES) {
    notes.push(["desk.loss_more", { count: restored.length - MAX_RESTORED_LINES }]);
  }
  const isWhole = loss.votes.every((vote) => vote.effect !== "annulled" && vote.ballots === 0);
  const restoredWord = isWhole ? "desk.loss_restored" : "desk.loss_partly_restored";
  return {
    headline: [loss.restored ? restoredWord : "desk.loss_gone", { time: moment(loss.until / 1000) }],
    notes,
    lines: [...others, ...restored.slice(-MAX_RESTORED_LINES)].map((vote) => ({
      title: titleOf(vote, votes),
      facts: vote.effect === "restored" ? restoredFacts(vote) : [...missingFacts(loss, vote), consequence(vote)],
    })),
  };
}

function titleOf({ title, vote = "" }: LostVoteShape, votes?: VotesPart): Words {
  if (title === undefined) return ["desk.loss_unnamed"];
  const attempt = attemptOf(votes, votes?.votes[vote] ?? {});
  return attempt > 1 ? ["desk.loss_attempt", { title, attempt }] : title;
}

function restoredFacts(vote: LostVoteShape): Phrase[] {
  if (vote.stage === "annulled") return [["desk.loss_still_annulled"]];
  const facts: Phrase[] = [["desk.loss_vote_restored"]];
  if (vote.passed !== undefined && vote.stage === "declared") {
    facts.push([vote.passed ? "desk.loss_kept_passed" : "desk.loss_kept_failed"]);
  }
  if (vote.unboxed) facts.push(["desk.loss_unboxed"]);
  return facts;
}

function missingFacts(loss: LossShape, vote: LostVoteShape): Phrase[] {
  const facts: Phrase[] = [];
  if (vote.stage === "annulled") facts.push(["desk.loss_annulment"]);
  if (vote.stage === "declared" && vote.passed === undefined) facts.push(["desk.loss_declared"]);
  if (vote.stage === "declared" && vote.passed !== undefined) {
    facts.push([vote.passed ? "desk.loss_passed" : "desk.loss_failed"]);
  }
  if (vote.ballots) facts.push(["desk.loss_ballots", { count: vote.ballots }]);
  else if (!loss.certain) facts.push(["desk.loss_ballots_unknown"]);
  return facts;
}

function consequence(vote: LostVoteShape): Phrase {
  if (vote.effect === "annulled") return ["desk.loss_box_annulled"];
  if (vote.may_continue === undefined) return ["desk.loss_check_vote"];
  return [vote.may_continue ? "desk.loss_will_continue" : "desk.loss_will_annul"];
}

/** Whether a vote waits for the chair's decision on a loss. */
export function isHeld(f: Shown, vote: string): boolean {
  return f.desk?.loss?.votes.some((lost) => lost.vote === vote && lost.effect === "held") ?? false;
}

export function acceptLoss(loss: LossShape, annul = false): Doing {
  return { command: { do: "AcceptLoss", number: loss.number, annul } };
}

/** Offer to go on from a loss. Only a vote that is running comes first. */
export function lossAct(f: Facts, phase: Phase): NextAct | undefined {
  const loss = f.desk?.loss;
  if (loss === undefined || phase === "open" || inGroup(f)) return undefined;
  const annuls = loss.votes.some((vote) => vote.may_continue === false);
  return {
    mode: "now",
    act: `accept_loss:${loss.number}`,
    icon: "done",
    reason: ["desk.loss_reason"],
    label: [annuls ? "desk.loss_accept_annul" : "desk.loss_accept"],
    small: DUE,
    bold: ["desk.loss_in_minutes"],
    does: acceptLoss(loss),
  };
}
