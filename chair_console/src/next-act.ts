/** The one sensible next act, as the gold key says it: what, on whom, whether it is time, and what stands beside it. */

import { awaitsCheckIn, checkInDay } from "../../hub/client/check-in.ts";
import { speechLeft } from "../../hub/client/figures.ts";
import { date, hour, oclock, span } from "../../hub/client/format.ts";
import type { SittingShape } from "../../hub/client/protocol.ts";
import { type NextAct, DUE, NOT_DUE, STEP, onwards } from "./act.ts";
import { type Doing, addSitting, closeSession, mayDo } from "./asking.ts";
import { bodyAct } from "./body/acts.ts";
import { afterBox } from "./box/afterwards.ts";
import { awaitingChair } from "./change-person.ts";
import { type Facts, MINUTE, inGroup, itemOf, itemsLeft, nameOf, nextToSpeak, plannedAt, plannedHour, sittingOf, waitingOf } from "./facts.ts";
import { guided, plainSpeeches, stepsOf } from "./guidance.ts";
import { hearingAct } from "./hearing-acts.ts";
import { lossAct } from "./loss.ts";
import { type Phase, phaseOf } from "./phase.ts";
import { discreet } from "./privacy.ts";
import { withProgrammeVote } from "./programme-opening.ts";
import { isQuestioning, questioningAct } from "./questioning.ts";
import { withRepeatReason } from "./repeating.ts";
import { votingAct } from "./voting-act.ts";
import { lawAsks } from "./ways-on.ts";
import type { Phrase } from "./words.ts";

/** The door may be opened for a sitting this long before its time. */
const EARLY = 30 * MINUTE;

const ACTS: { readonly [P in Phase]?: (f: Facts) => NextAct | undefined } = {
  planned: (f) => checkingIn(f) ?? opening(f), suspended: resuming, over: ending, idle: starting, item: proceeding, speech: speaking,
  ready: (f) => checkingIn(f) ?? guided(f), declared: afterVote, annulled: afterVote, session_closed: drafting,
};

/** The hall opens, resumes and closes the sitting: a group only waits for it. */
const IN_GROUP: typeof ACTS = {
  ...ACTS, planned: (f) => checkingIn(f) ?? awaiting(["desk.not_opened"]), suspended: () => awaiting(["desk.suspended"]), over: () => undefined, session_closed: () => undefined,
};

function awaiting(bold: Phrase): NextAct {
  return { mode: "locked", act: "await_hall", label: ["desk.group_waits"], small: NOT_DUE, bold };
}

/** Undefined: nothing on the desk needs anybody. */
export function nextAct(f: Facts): NextAct | undefined {
  const phase = phaseOf(f);
  if (!f.fresh) return resting(f.rests ?? "stale");
  const act = lossAct(f, phase) ?? afterBox(f, phase) ?? bodyAct(f, phase) ?? (inGroup(f) ? IN_GROUP : ACTS)[phase]?.(f) ?? votingAct(f, phase);
  return act && permitted(f, withRepeatReason(f, discreet(f, act)));
}

/** While the desk is cut off, or the hub can't record, the one thing to do is to go on by word. */
function resting(reason: string): NextAct {
  return {
    mode: "locked", act: "stale", label: ["words.locked"],
    reason: [reason === "stale" ? "desk.opens_with_link" : "desk.opens_with_record"],
    small: ["desk.go_on_by_word"], bold: ["desk.nothing_is_sent"], why: { reason },
  };
}

/** Whoever may not do it sees what is next all the same, locked. */
function permitted(f: Facts, act: NextAct): NextAct {
  if (act.does === undefined || mayDo(f, act.does)) return act;
  return awaitingChair(f) ?? { ...act, mode: "locked", act: `${act.act}:other`, others: true, why: { reason: "not_allowed" } };
}

/** Whoever presides is a delegate too, and may never touch a tablet before the roll of a vote is fixed. */
function checkingIn(f: Facts): NextAct | undefined {
  const { own } = f;
  const sitting = sittingOf(f);
  if (sitting === undefined || !own?.may_vote || !f.may("OpenVote") || !f.may("CheckIn")) return undefined;
  const act = `${STEP}check_in:${sitting.id}`;
  // Not for tomorrow's sitting; but with a quorum in the hall it is about to open, whatever was planned.
  const early = sitting.stage === "planned" && !f.attendance?.quorate && tooEarly(f, sitting);
  if (early || checkInDay(f.session, sitting, f.now) || !awaitsCheckIn(f.attendance?.people[own.person]) || f.passedOver?.has(act)) return undefined;
  return {
    mode: "now", act, icon: "people", reason: own.name, label: ["desk.check_in"], small: DUE, bold: ["desk.check_in_why"],
    does: { command: { do: "CheckIn", sitting: sitting.id } },
  };
}

function opening(f: Facts): NextAct | undefined {
  const sitting = sittingOf(f);
  if (sitting === undefined) return undefined;
  const missing = Math.max(0, (f.attendance?.needed ?? 0) - (f.attendance?.present ?? 0));
  const late = notToday(f, sitting) ?? tooEarly(f, sitting);
  const why: Phrase = missing > 0 ? ["desk.quorum_missing", { missing }] : ["desk.quorum_there"];
  return withProgrammeVote(f, sitting, {
    mode: missing > 0 || late ? "allowed" : "now",
    act: `open_sitting:${sitting.id}`, icon: "call",
    reason: ["desk.open_sitting"], label: sitting.title,
    small: late ?? DUE, bold: why,
    does: { command: { do: "OpenSitting", sitting: sitting.id } },
  });
}

/** Another day's sitting can be opened, but not in passing: perhaps it is the clock that has the wrong day. */
function notToday(f: Facts, sitting: SittingShape): Phrase | undefined {
  const day = sitting.starts.slice(0, 10).split("-").reverse().join("/");
  const today = date(f.now / 1000);
  return day === today ? undefined : ["desk.planned_day", { day, today }];
}

function tooEarly(f: Facts, sitting: SittingShape): Phrase | undefined {
  const starts = plannedAt(sitting.starts);
  if (starts === undefined || oclock(f.now / 1000) * 1000 >= starts - EARLY) return undefined;
  return ["desk.planned_for", { time: plannedHour(sitting.starts) ?? "" }];
}

function resuming(f: Facts): NextAct | undefined {
  const sitting = sittingOf(f);
  if (sitting === undefined) return undefined;
  const early = sitting.resumes_at !== undefined && f.now < sitting.resumes_at;
  return {
    mode: early ? "allowed" : "now",
    act: `resume:${sitting.id}`, icon: "play",
    reason: sitting.title, label: ["desk.resume_sitting"],
    small: early ? NOT_DUE : DUE,
    bold: sitting.resumes_at === undefined ? ["desk.suspended"] : ["desk.resumes_at", { time: hour(sitting.resumes_at / 1000) }],
    does: { command: { do: "ResumeSitting", sitting: sitting.id } },
  };
}

function ending(f: Facts): NextAct | undefined {
  if (f.session?.stage !== "open") return undefined;
  const count = itemsLeft(f);
  if (count > 0 && !f.session.host) return { mode: "now", act: "add_sitting", icon: "plus", label: ["desk.add_sitting"], small: DUE, bold: ["desk.left.count", { count }], does: addSitting(f) };
  return {
    mode: "now", act: "close_session", icon: "done", label: ["desk.close_session"], reason: f.session.name,
    small: DUE, bold: ["desk.all_sittings_over"], does: closeSession(f),
  };
}

/** A body's papers are offered by `bodyAct`. */
function drafting(f: Facts): NextAct | undefined {
  if (f.session?.host || !f.own?.roles.some((role) => role === "secretary" || role === "clerk")) return undefined;
  return { mode: "now", act: "papers", icon: "page", reason: ["desk.next_step"], label: ["desk.draft_minutes"], small: DUE, bold: ["desk.all_sittings_over"], does: { open: { is: "papers" } } };
}

function starting(f: Facts): NextAct | undefined {
  return guided(f) ?? onwards(f, ["desk.no_item_under_way"]);
}

/** An item is under way and nobody has the floor. */
function proceeding(f: Facts, presented = false): NextAct | undefined {
  const item = itemOf(f, f.agenda?.under_way);
  const questioned = isQuestioning(f) ? questioningAct(f) : undefined;
  if (questioned) return questioned;
  const first = nextToSpeak(f);
  if (first?.kind !== "point_of_order" && stepsOf(f)[0]?.kind === "decide_issues") return guided(f);
  if (first) return inviting(f, ["desk.invite_next"], plainSpeeches(f) ?? ["desk.waiting", { count: waitingOf(f).length }]);
  if (item === undefined) return undefined;
  const used = item.used + (item.started_at === undefined ? 0 : f.now - item.started_at);
  const decided = f.vote?.stage === "declared" && f.vote.item === item.id && f.vote.about?.kind !== "procedure" && f.vote.about?.kind !== "agenda";
  const done = presented || (decided && f.vote?.left_behind === true) || f.session?.host !== undefined || item.minutes === 0 || item.kind === "vote" || used >= item.minutes * MINUTE;
  const step = guided(f, done);
  if (step) return step;
  return onwards(f, [done || f.floor?.registration ? "desk.nobody_waits" : "desk.when_presented"], done);
}

/** A vote that is over ends no business by itself: who waits is heard, unless the item was just decided. */
function afterVote(f: Facts): NextAct | undefined {
  const { vote } = f;
  if (vote === undefined) return undefined;
  const order = nextToSpeak(f)?.kind === "point_of_order";
  if (!order && stepsOf(f)[0]?.kind === "repeat") return guided(f);
  const item = itemOf(f, f.agenda?.under_way);
  const aside = vote.about?.kind === "procedure" || vote.about?.kind === "agenda" && vote.about.of !== undefined;
  const goesOn = aside && item?.kind !== "vote" && item?.kind !== "personnel";
  if (item && (order || goesOn || f.desk?.ahead?.owed || vote.stage === "annulled")) return proceeding(f, !goesOn);
  return guided(f) ?? onwards(f, lawAsks(vote) ?? [sittingOf(f)?.closed ? "desk.declared_in_private" : "desk.declared"]);
}

function inviting(f: Facts, reason: Phrase, bold: Phrase): NextAct | undefined {
  const first = nextToSpeak(f);
  return first && {
    mode: "now", act: `floor:${first.id}`, number: 1, label: nameOf(f, first.person), reason, small: DUE, bold,
    does: { command: { do: "GiveFloor", request: first.id } },
  };
}

function speaking(f: Facts): NextAct | undefined {
  const usual = thanking(f);
  const act = usual && hearingAct(f, usual);
  return act === usual ? goingOn(f) ?? usual : act;
}

/** Offer a speaker the rest of their time, if a break or the desk has stopped the clock. */
function goingOn(f: Facts): NextAct | undefined {
  const speech = f.floor?.speech;
  if (speech === undefined || speech.ends_at !== undefined || speech.auto_paused || f.vote?.stage === "prepared") return undefined;
  const left = speechLeft(speech, f.now);
  return left <= 0 ? undefined : {
    mode: "now", act: `go_on:${speech.id}`, icon: "play", reason: ["desk.speak_on"], label: nameOf(f, speech.person),
    small: DUE, bold: ["desk.speak_on_left", { time: span(Math.ceil(left / 1000) * 1000) }], does: { command: { do: "ResumeClock", speech: speech.id } },
  };
}

/** What follows a speech that the hall has heard. */
export function thanking(f: Facts): NextAct | undefined {
  const speech = f.floor?.speech;
  if (speech === undefined) return undefined;
  const ends: Doing = { command: { do: "EndSpeech", speech: speech.id } };
  const end = { mode: "now" as const, act: `end:${speech.id}`, icon: "done" as const, small: DUE, does: ends };
  const interrupted = f.floor?.interrupted;
  if (interrupted) {
    return { ...end, reason: ["desk.thank_and_return"], label: nameOf(f, interrupted.person), bold: ["words.when_finished"] };
  }
  if (f.vote?.stage === "prepared") {
    return { ...end, icon: "vote", reason: ["desk.thank_and_vote"], label: ["words.ready_to_vote"], bold: ["words.when_finished"] };
  }
  const questioned = isQuestioning(f) ? questioningAct(f) : undefined;
  if (questioned) return questioned;
  if (isQuestioning(f)) {
    const label = speech.kind === "answer" ? "desk.thank_answer" : "desk.thank";
    return { ...end, reason: ["desk.nothing_to_answer"], label: [label], bold: [speech.kind === "answer" ? "desk.when_answered" : "words.when_finished"] };
  }
  return inviting(f, ["words.thank_next"], ["words.when_finished"])
    ?? { ...end, reason: ["desk.nobody_waits"], label: ["desk.thank"], bold: ["words.when_finished"] };
}
