/** Where more than one way leads on from a vote: after an annulment, and after a result on persons. */

import type { SheetLineShape, VotePart } from "../../hub/client/protocol.ts";
import type { Doing } from "./asking.ts";
import { type Facts, itemOf } from "./facts.ts";
import { stepName, stepsOf } from "./guidance.ts";
import type { Line } from "./words.ts";

export interface Way {
  readonly label: Line;
  readonly does?: Doing;
  /** Steps that the gold key offers no more once this way is taken. */
  readonly passes?: readonly string[];
}

const GRAVEST_FIRST = ["dismissal", "may_resign_else_dismissal", "may_resign_else_confidence_vote"] as const;

function withOutcome(vote: VotePart, outcome: string): readonly SheetLineShape[] {
  return (vote.sheet?.lines ?? []).filter((_, row) => vote.sheet_result?.lines[row]?.outcome === outcome);
}

/** What the law asks after a rating or a vote of confidence; it need not happen at this sitting. */
export function lawAsks(vote: VotePart): Line | undefined {
  const outcome = GRAVEST_FIRST.find((one) => withOutcome(vote, one).length > 0);
  return outcome && [`desk.follows.${outcome}`, { count: withOutcome(vote, outcome).length }];
}

export function waysOn(f: Facts, vote: VotePart): readonly Way[] {
  if (!f.fresh || !f.may("StartItem")) return [];
  return vote.stage === "annulled" ? afterAnnulment(f, vote) : afterResult(f, vote);
}

function afterAnnulment(f: Facts, vote: VotePart): Way[] {
  const repeat = stepsOf(f).filter(({ kind }) => kind === "repeat").map(stepName);
  const next = f.agenda?.next;
  const ways: Way[] = vote.sheet ? [] : [{ label: ["desk.way.reword"], does: { open: { is: "prepare", from: { ...vote, repeats: vote.id } } } }];
  ways.push({ label: ["desk.way.discuss"], passes: repeat, ...(f.floor?.registration ? {} : { does: { command: { do: "OpenRegistration" } } }) });
  return next === undefined ? ways : [...ways, { label: ["desk.way.leave"], does: { command: { do: "StartItem", item: next } } }];
}

function afterResult(f: Facts, vote: VotePart): Way[] {
  const ways: Way[] = [];
  const persons = withOutcome(vote, "may_resign_else_confidence_vote").map(({ name, posts }) => `${name}; ${posts}`).join("\n");
  if (persons !== "") ways.push({ label: ["desk.way.confidence_vote"], does: { open: { is: "personnel", kind: "confidence_vote", persons } } });
  if (GRAVEST_FIRST.slice(0, 2).some((one) => withOutcome(vote, one).length > 0)) ways.push({ label: ["desk.step.relief"], does: { open: { is: "relief" } } });
  const onOne = itemOf(f, vote.item)?.kind === "personnel" && vote.about === undefined && vote.sheet === undefined;
  return onOne ? [{ label: ["desk.way.more_persons"], does: { open: { is: "persons" } } }] : ways;
}
