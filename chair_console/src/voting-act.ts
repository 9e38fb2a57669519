/** The next act of a vote, from the ready roll to the declared result. */

import { issuedIn } from "../../hub/client/figures.ts";
import type { EntryShape, HaltShape, RefusalReason, VotePart } from "../../hub/client/protocol.ts";
import { boxOf } from "../../hub/client/scenes/box-facts.ts";
import { aboutOf } from "../../hub/client/series.ts";
import type { Why } from "../../hub/client/why.ts";
import { type NextAct, DUE, NOT_DUE, STEP } from "./act.ts";
import { type Doing, annulHalted } from "./asking.ts";
import { toDeclaring } from "./box/declaring.ts";
import type { BoxLead } from "./box/lead.ts";
import { toOpening } from "./box/opening.ts";
import { boardMissing, choosingBoard } from "./committee.ts";
import { type Counter, counterAt } from "./counter.ts";
import { awaited, untyped } from "./counting.ts";
import { type Facts, SECOND, nameOf } from "./facts.ts";
import { countsInline, deviceWarning, repeatByHands } from "./hands.ts";
import { connectionWarning } from "./lists.ts";
import { whoSees } from "./middle.ts";
import type { Phase } from "./phase.ts";
import { mayPrint } from "./printing.ts";
import { voteAgainOrWarn } from "./vote-again.ts";
import type { Phrase } from "./words.ts";

export function votingAct(f: Facts, phase: Phase): NextAct | undefined {
  const act = boxLead(f, phase)?.act ?? usualAct(f, phase);
  const declares = act?.does !== undefined && act.act.startsWith("declare:");
  return (declares && f.vote && voteAgainOrWarn(f, f.vote, act)) || act;
}

/** A verifiable vote has steps of its own around the usual ones. */
export function boxLead(f: Facts, phase: Phase): BoxLead | undefined {
  const { vote, box } = f;
  const usual = usualAct(f, phase);
  if (!vote?.verifiable || box === undefined || usual === undefined || phase === "interrupted") return undefined;
  if (phase === "ready") return toOpening(f, vote, box, usual);
  const own = boxOf(box, vote);
  return own && toDeclaring(f, vote, own, usual);
}

function usualAct(f: Facts, phase: Phase): NextAct | undefined {
  const { vote } = f;
  if (vote === undefined) return undefined;
  switch (phase) {
    case "ready": return boardMissing(f, vote) ? choosingBoard(f, vote) : printing(f, vote) ?? opening(f, vote);
    case "open": return byPeople(vote) ? countingOf(f, vote) : closing(f, vote);
    // After the hub was away three equal keys stand in the middle, none of them gold.
    case "interrupted": return vote.halt && halted(f, vote, vote.halt);
    case "counting": return waiting("counting", ["desk.counting"], ["desk.counting_then"], "vote_not_closed");
    case "closed": return byPeople(vote) && !isCounted(vote) ? countingOf(f, vote) : declaring(f, vote);
    default: return undefined;
  }
}

/** Hands are raised and paper is counted by people; the others on tablets. */
export function byPeople(vote: VotePart): boolean {
  return vote.form === "hands" || vote.form === "paper";
}

function waiting(act: string, label: Phrase, bold: Phrase, reason: RefusalReason): NextAct {
  return { mode: "locked", act, label, small: NOT_DUE, bold, why: { reason } };
}

/** Offer the ballot papers until this desk has opened them or skipped the step. A body's meeting has none to print. */
function printing(f: Facts, vote: VotePart): NextAct | undefined {
  const step = `${STEP}print:${vote.id}`;
  if (vote.form !== "paper" || f.session?.host || !mayPrint(f) || f.passedOver?.has(step)) return undefined;
  return {
    mode: "now", act: step, icon: "print", label: ["desk.step.print_ballots"], reason: ["desk.roll", { count: vote.present }],
    small: DUE, bold: ["desk.step_why.print_ballots"], does: { open: { is: "printBallots", step } },
  };
}

function opening(f: Facts, vote: VotePart): NextAct {
  const missing = vote.quorum - vote.present;
  const blocked = missing > 0 && f.desk?.preparing.quorum !== false;
  const does: Doing = { command: { do: "OpenVote", vote: vote.id } };
  const label: Phrase = ["words.open_vote"];
  if (blocked) {
    const why: Why = { reason: "no_quorum", values: { present: vote.present, total: vote.total, needed: vote.quorum } };
    return { mode: "locked", act: `open:${vote.id}:short`, label, reason: ["desk.missing", { missing }], small: NOT_DUE, bold: ["desk.no_quorum"], why };
  }
  const reason: Phrase = byPeople(vote)
    ? ["desk.roll", { count: vote.present }]
    : ["desk.roll_seconds", { count: vote.present, seconds: vote.seconds }];
  const about = aboutOf(f.proceedings, vote.about);
  const readiness: Phrase = deviceWarning(f, vote) ?? ["desk.quorum_can_open"];
  const quorum: Phrase = missing > 0 ? ["desk.quorum_missing", { missing }] : readiness;
  const bold: Phrase = about?.is === "consent" ? ["desk.drafts_read_first", { count: about.drafts.length }] : quorum;
  return { mode: "now", act: `open:${vote.id}`, label, reason, icon: "people", small: DUE, bold, does };
}

function closing(f: Facts, vote: VotePart): NextAct {
  const left = issuedIn(vote) - vote.pressed;
  const seconds = Math.max(0, Math.floor(((vote.closes_at ?? f.now) - f.now) / SECOND));
  const does: Doing = { command: { do: "CloseVote", vote: vote.id } };
  if (left <= 0) {
    return { mode: "now", act: `close:${vote.id}:all`, icon: "lock", label: ["desk.close_vote"], reason: ["desk.all_pressed"], small: DUE, bold: ["desk.all_pressed_short"], does };
  }
  return {
    mode: "allowed", act: `close:${vote.id}`, label: ["words.close_early"], does,
    reason: ["desk.left_people_seconds", { count: left, seconds }], small: connectionWarning(f) ?? NOT_DUE, bold: ["words.closes_itself"],
  };
}

const NOT_DECLARABLE: Phrase = ["desk.not_declarable"];

/** Without its quorum nothing is declared; with it back the vote goes on at the chair's word. */
function halted(f: Facts, vote: VotePart, { missing, seconds, remedy, excluded }: HaltShape): NextAct {
  if (excluded !== undefined) {
    return { mode: "now", act: `annul:${vote.id}`, icon: "undo", label: ["desk.halt_annul"], small: DUE, bold: ["desk.halt_excluded", { count: excluded }], does: annulHalted(vote) };
  }
  if (missing === 0) {
    return {
      mode: "now", act: `continue:${vote.id}`, icon: "play", label: ["desk.halt_go_on"], small: DUE, bold: ["desk.halt_over"],
      ...(seconds > 0 ? { reason: ["words.clock_seconds_left", { seconds }] as const } : {}), does: { command: { do: "ContinueVote", vote: vote.id } },
    };
  }
  const { present = 0, total = 0, needed = 0 } = f.attendance ?? {};
  return {
    mode: "locked", act: `declare:${vote.id}:short`, label: ["words.declare"], reason: ["desk.missing", { missing }],
    small: NOT_DECLARABLE, bold: [`desk.halt_state.${remedy ?? "undecided"}`], why: { reason: "no_quorum", values: { present, total, needed } },
  };
}

/** Whether what people counted stands. */
function isCounted(vote: VotePart): boolean {
  return vote.sheet ? vote.sheet_result !== undefined : vote.entry?.confirmed_by !== undefined;
}

function countingOf(f: Facts, vote: VotePart): NextAct {
  const counter = counterAt(vote);
  if (counter) return typing(f, vote, counter);
  if (vote.entry) return confirming(f, vote, vote.entry);
  return vote.sheet_entries?.differences?.length === 0 ? confirmingSheets(f, vote) : entering(f, vote);
}

function typing(f: Facts, vote: VotePart, { person, typed }: Counter): NextAct {
  const count = untyped(vote, typed).length;
  return {
    mode: "locked", act: `typing:${vote.id}`, label: ["words.declare"], reason: ["desk.count_waits_for", { name: nameOf(f, person) }],
    small: NOT_DECLARABLE, bold: count > 0 ? ["desk.count_rows_left", { count }] : ["desk.count_rows_done"], why: { reason: "count_not_confirmed" },
  };
}

/** The key leads to the figures, and says whose are missing. */
function entering(f: Facts, vote: VotePart): NextAct {
  if (!f.may("EnterFigures")) return waiting(`count:${vote.id}`, ["desk.counting_by_people"], ["desk.clerk_enters"], "count_not_confirmed");
  const { by = [], differing = [] } = vote.count ?? {};
  const act: NextAct = {
    mode: "now", act: `enter:${vote.id}:${by.length}`, icon: "page", label: ["desk.enter_count"], small: DUE, bold: ["desk.when_counted"],
    does: { open: { is: "count" } },
  };
  if (countsInline(f, vote)) return { ...act, label: ["desk.record_hands"], does: { open: { is: "saveHands" } } };
  if (differing.length > 0) return { ...act, label: ["desk.count_anew"], reason: ["desk.sheets_differ", { count: differing.length }], small: NOT_DECLARABLE, bold: ["desk.sheets_again"] };
  if (by.length > 0) return { ...act, reason: ["desk.count_second"], small: NOT_DECLARABLE, bold: ["desk.sheets_entered", { count: by.length }] };
  return vote.form === "paper" ? { ...act, reason: ["desk.count_first"] } : act;
}

/** Two people have entered the same figures at the office: somebody lets them stand. */
function confirmingSheets(f: Facts, vote: VotePart): NextAct {
  if (!f.may("ConfirmSheets")) return waiting(`sheets:${vote.id}:alike`, ["desk.second_person"], ["desk.sheets_alike"], "second_person_needed");
  return {
    mode: "now", act: `sheets:${vote.id}`, icon: "done", label: ["desk.confirm_count"], small: DUE, bold: ["desk.sheets_alike"],
    does: { command: { do: "ConfirmSheets", vote: vote.id } },
  };
}

/** A count entered by one person waits for a second one; whoever may do the next step has it on the key. */
function confirming(f: Facts, vote: VotePart, entry: EntryShape): NextAct {
  if (entry.entered_by === f.own?.person || !f.may("ConfirmCount")) {
    return waiting(`second:${entry.id}`, ["desk.second_person"], ["desk.second_person_then"], "second_person_needed");
  }
  const count = awaited(vote);
  const decisive = entry.in_favour < vote.needed && entry.in_favour + count >= vote.needed;
  const awaiting = decisive ? "desk.hands_decisive" : "desk.hands_wait";
  return {
    mode: count > 0 ? "allowed" : "now", act: `confirm:${entry.id}`, icon: "done", label: ["desk.confirm_count"],
    reason: ["desk.counts", { for: entry.in_favour, against: entry.against, abstain: entry.abstain }],
    small: count > 0 ? [awaiting] : DUE, bold: count > 0 ? ["desk.hands_awaited", { count }] : ["desk.read_before"],
    does: { command: { do: "ConfirmCount", vote: vote.id, entry: entry.id } },
  };
}

function declaring(f: Facts, vote: VotePart): NextAct {
  const open = Object.values(vote.corrections ?? {}).filter((one) => one.confirmed_by === undefined).length;
  const does: Doing = { command: { do: "DeclareResult", vote: vote.id } };
  if (open > 0) {
    return { mode: "locked", act: `declare:${vote.id}:wait`, label: ["words.declare"], reason: ["desk.corrections_open", { count: open }], small: NOT_DUE, bold: ["desk.second_person"], why: { reason: "corrections_unconfirmed", values: { count: open } } };
  }
  const tally = vote.tally;
  if (vote.sheet) return { mode: "now", act: `declare:${vote.id}`, icon: "call", label: ["words.declare"], small: DUE, bold: ["desk.only_desk_sees"], does };
  const counts: Phrase = tally
    ? ["desk.for_needed", { count: tally.in_favour, needed: vote.needed }]
    : ["desk.closed"];
  const act: NextAct = { mode: "now", act: `declare:${vote.id}`, icon: "call", label: ["words.declare"], reason: counts, small: tally ? ["desk.closed"] : DUE, bold: whoSees(f, vote), does };
  const count = vote.halt?.excluded;
  return count === undefined ? repeatByHands(f, vote) ?? act : { ...act, mode: "allowed", small: ["desk.halt_decisive"], bold: ["desk.halt_excluded", { count }] };
}
