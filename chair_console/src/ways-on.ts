/** Where more than one way leads on from a vote: after an annulment, and after a result on persons. */

import { isStandalone } from "../../hub/client/series.ts";
import type { VotePart } from "../../hub/client/protocol.ts";
import type { Doing } from "./asking.ts";
import { onPaper } from "./box/ways.ts";
import { type Facts, itemOf } from "./facts.ts";
import { stepName, stepsOf } from "./guidance.ts";
import type { Phrase } from "./words.ts";

export interface Way {
  readonly label: Phrase;
  readonly does?: Doing;
  /** Steps that the gold key offers no more once this way is taken. */
  readonly passes?: readonly string[];
}

export interface Consequence {
  readonly name: string;
  readonly outcome: string;
  readonly label: Phrase;
  readonly does: Doing;
}

/** What the law asks after a rating or a vote of confidence; it need not happen at this sitting. */
export function consequences(vote: Pick<VotePart, "sheet" | "sheet_result" | "item"> | undefined): readonly Consequence[] {
  return (vote?.sheet?.lines ?? []).flatMap(({ name, posts }, row): Consequence[] => {
    const outcome = vote?.sheet_result?.lines[row]?.outcome;
    if (outcome === "may_resign_else_confidence_vote") {
      return [{ name, outcome, label: ["desk.way.confidence_vote"], does: { open: { is: "personnel", kind: "confidence_vote", persons: `${name}; ${posts}`, item: vote?.item } } }];
    }
    const relieved = outcome === "dismissal" || outcome === "may_resign_else_dismissal";
    return relieved ? [{ name, outcome, label: ["desk.step.relief"], does: { open: { is: "relief", name, post: posts, item: vote?.item } } }] : [];
  });
}

export function lawAsks(vote: VotePart): Phrase | undefined {
  const count = consequences(vote).length;
  return count === 0 ? undefined : ["desk.follows_count", { count }];
}

export function waysOn(f: Facts, vote: VotePart): readonly Way[] {
  if (!f.fresh || !f.may("StartItem")) return [];
  return vote.stage === "annulled" ? afterAnnulment(f, vote) : afterResult(f, vote);
}

function afterAnnulment(f: Facts, vote: VotePart): Way[] {
  const repeat = stepsOf(f).filter(({ kind }) => kind === "repeat").map(stepName);
  const next = f.agenda?.next;
  const ways: Way[] = vote.sheet ? [] : [{ label: ["desk.way.reword"], does: { open: { is: "prepare", from: { ...vote, repeats: vote.id } } } }];
  if (vote.verifiable) ways.push(onPaper(f, vote));
  ways.push({ label: ["desk.way.discuss"], passes: repeat, ...(f.floor?.registration ? {} : { does: { command: { do: "OpenRegistration" } } }) });
  const decided = vote.standing !== undefined && repeat.length === 0;
  return next === undefined || decided ? ways : [...ways, { label: ["desk.way.leave"], does: { command: { do: "StartItem", item: next } } }];
}

function afterResult(f: Facts, vote: VotePart): Way[] {
  if (f.desk?.ahead?.failed_programme === vote.id) return [{ label: ["desk.way.programme"], does: { open: { is: "item" } } }];
  const onOne = itemOf(f, vote.item)?.kind === "personnel" && isStandalone(vote.about) && vote.sheet === undefined;
  return onOne ? [{ label: ["desk.way.more_persons"], does: { open: { is: "persons" } } }] : [];
}
