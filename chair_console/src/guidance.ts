/** The usual next step, as the hub works it out: on the gold key where nothing presses more, and never forced. */

import { fold } from "../../hub/client/names.ts";
import type { StepKind, StepShape } from "../../hub/client/protocol.ts";
import { type NextAct, DUE, NOT_DUE, STEP } from "./act.ts";
import { adopting, changing } from "./agenda-vote.ts";
import { type Doing, annul } from "./asking.ts";
import { presentGuests } from "./body/acts.ts";
import { board } from "./committee.ts";
import { voteOnList, voteOnResolution } from "./confirming.ts";
import { type Facts, itemOf, nameOf } from "./facts.ts";
import { withProposedForm } from "./hands.ts";
import { groupsFor, voteOnIssues } from "./issue-decision.ts";
import { prepares } from "./series.ts";
import type { Phrase } from "./words.ts";

/** One step on one matter: the name under which the desk passes it over. */
export function stepName(step: StepShape): string {
  const about = step.command?.do === "PrepareVote" ? step.command.about : undefined;
  return STEP + [said(step), step.item, step.of, about?.of, about?.part].filter(Boolean).join(":");
}

export function isStep(act: string): boolean {
  return act.startsWith(STEP);
}

function callsGuest(f: Facts, { kind }: StepShape): boolean {
  return f.session?.host !== undefined && (kind === "hear_guests" || kind === "explain");
}

/** The hub's steps that this desk has not passed over. Going on to the next item is `onwards`. */
export function stepsOf(f: Facts): readonly StepShape[] {
  const all = f.desk?.step ? [f.desk.step, ...f.desk.ahead?.steps ?? []] : [];
  return all.filter((step) => step.kind !== "next_item" && !(callsGuest(f, step) && presentGuests(f).length === 0) && !f.passedOver?.has(stepName(step)));
}

/** What the key does: the hub's own command, or what has to be said first. */
function does(f: Facts, step: StepShape): Doing | undefined {
  if (callsGuest(f, step)) return { command: { do: "GiveFloorTo", person: presentGuests(f)[0] ?? "", kind: step.kind === "explain" ? "explanation" : "discussion" } };
  if (f.session?.host && step.kind === "vote") return { open: { is: "prepare" } };
  if (step.command !== undefined) return { command: withProposedForm(f, step.command) };
  const proposal = f.versions?.proposals[step.of ?? ""];
  switch (step.kind) {
    case "adopt_agenda": return prepares(adopting());
    case "change_agenda": return proposal && prepares(changing(proposal));
    case "counting_board": return step.vote === undefined ? board(step.item) : { open: { is: "committee" } };
    case "plan_election": return { open: { is: "election", form: "plan", item: step.of ?? step.item } };
    case "name_persons": return { open: { is: "persons" } };
    case "relief": return { open: { is: "relief" } };
    case "put_away": return f.vote && annul(f.vote);
    case "summary": return { open: { is: "summary", item: step.item } };
    case "decide_issues": return { open: { is: "issueDecision", item: step.item } };
    case "conclude": return { open: { is: "conclude" } };
    case "explain": return { open: { is: "explain" } };
    default: return inElection(f, step);
  }
}

function inElection(f: Facts, step: StepShape): Doing | undefined {
  const election = f.elections?.elections[step.of ?? ""];
  if (election === undefined) return undefined;
  if (step.kind === "close_list") return voteOnList(f, election, step.item);
  if (step.kind === "confirm_election") return voteOnResolution(f, election, step.item);
  return { open: { is: "election", form: step.kind === "nominate" ? "nominate" : "ballot", election } };
}

type Said = StepKind | "record_close_list" | "record_counting_board";

/** What the council has agreed to is only put down any more: that is called otherwise. */
function said({ kind, vote }: StepShape): Said {
  return vote !== undefined && (kind === "close_list" || kind === "counting_board") ? `record_${kind}` : kind;
}

/** Minutes, a list of names or a procedure are no draft. */
function label(f: Facts, step: StepShape): Phrase {
  const item = itemOf(f, step.item);
  const draft = item?.kind === "draft_resolution" || /nghi quyet|du thao/u.test(fold(item?.title ?? ""));
  if (step.kind === "hand_over" && step.of !== undefined) return ["desk.hand_over"];
  if (step.kind === "decide_issues" && voteOnIssues(f, step.item)) return ["desk.issues_record"];
  if (step.kind === "vote" && step.item === f.desk?.ahead?.minutes) return ["desk.step.minutes"];
  return step.kind === "vote" && !draft ? ["desk.prepare_vote"] : [`desk.step.${said(step)}`];
}

function why(f: Facts, step: StepShape): Phrase {
  if (step.kind === "hand_over" && step.of !== undefined) return ["desk.chair_annulled"];
  if (step.kind === "secret_vote" && step.of !== undefined) return ["desk.box.back"];
  if (step.kind === "adopt_agenda" && step.of !== undefined) return ["desk.programme_failed"];
  if (step.kind === "repeat" && f.votes?.votes[step.of ?? ""]?.stage === "declared") return ["desk.reopened_stands"];
  return (step.kind === "discuss" ? plainSpeeches(f, step.item) : undefined) ?? [`desk.step_why.${said(step)}`];
}

/** Without groups of issues there are no rounds, answers or promises: the chair should know before it begins. */
export function plainSpeeches(f: Facts, item = f.agenda?.under_way ?? ""): Phrase | undefined {
  if (itemOf(f, item)?.kind !== "questioning" || f.questioning?.respondent !== undefined) return undefined;
  return [groupsFor(f, item).length > 0 ? "desk.issues_undecided" : "desk.no_respondent"];
}

/** These wait for the end of a presentation; everything else is the item's own business. */
const AFTER_PRESENTING: ReadonlySet<StepKind> = new Set(["adopt_agenda", "discuss", "vote", "change_agenda", "to_groups"]);
const TALKED: ReadonlySet<string | undefined> = new Set(["group_discussion", "plenary_discussion", "questioning"]);

/** Undefined where nothing is usual, or the desk has passed it over. `presented`: the item has been heard. */
export function guided(f: Facts, presented = true): NextAct | undefined {
  const step = stepsOf(f)[0];
  const what = step && does(f, step);
  if (step === undefined || what === undefined) return undefined;
  const waits = !presented && !(step.kind === "adopt_agenda" && step.of !== undefined) && AFTER_PRESENTING.has(step.kind) && !TALKED.has(itemOf(f, step.item)?.kind);
  // It cuts short what goes on in other rooms, and can't be taken back.
  const held = waits || step.kind === "end_groups";
  const person = step.command?.do === "HandOverPresiding" ? step.command.to : callsGuest(f, step) ? presentGuests(f)[0] : undefined;
  const byHands = "command" in what && what.command.do === "PrepareVote" && what.command.form === "hands";
  return {
    mode: held ? "allowed" : "now", act: stepName(step), reason: person !== undefined ? nameOf(f, person) : [byHands ? "desk.by_hands" : "desk.next_step"], label: label(f, step), does: what,
    small: held ? NOT_DUE : DUE, bold: waits ? ["desk.when_presented"] : why(f, step),
  };
}
