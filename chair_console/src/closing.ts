/** What a sitting would leave open if it ended now, each matter with the key that deals with it. */

import { moment } from "../../hub/client/format.ts";
import type { Command, ItemShape, SittingShape, VotePart } from "../../hub/client/protocol.ts";
import { stands } from "../../hub/client/results.ts";
import { outcomeWord } from "../../hub/client/sheet-words.ts";
import { starts } from "./act.ts";
import { adopting } from "./agenda-vote.ts";
import type { Doing } from "./asking.ts";
import { confirmingTitle, unconfirmed, voteOnResolution } from "./confirming.ts";
import { type Facts, isLastSitting, itemOf, nextToSpeak, numberOf, plannedHour } from "./facts.ts";
import { nextAct } from "./next-act.ts";
import { phaseOf } from "./phase.ts";
import { prepares } from "./series.ts";
import { owedAtClosing, unanswered } from "./unanswered.ts";
import { consequences } from "./ways-on.ts";
import { type Phrase, say } from "./words.ts";

export interface Matter {
  readonly number: number | undefined;
  readonly title: string;
  readonly state: Phrase;
  readonly key: Phrase;
  /** Without it the key leads back to the desk, where the matter stands already. */
  readonly does?: Doing | undefined;
  /** The hub ends no sitting before this is dealt with. */
  readonly blocks?: boolean;
  /** It is no item of the programme, so the minutes do not list it as left open. */
  readonly reminder?: boolean;
}

/** In the order of the programme. */
export function openMatters(f: Facts): readonly Matter[] {
  const { items = [], in_groups: inGroups = [] } = f.desk?.ahead ?? {};
  const vote = f.vote && ofVote(f, f.vote);
  const rest = [...items, ...inGroups].flatMap((id) => itemOf(f, id) ?? []).map((item) => ofItem(f, item, vote?.blocks === true));
  const current = underWay(f);
  const programme = ofProgramme(f);
  const listed = [...current ? [current] : [], ...rest].filter(({ title }) => title !== programme[0]?.title);
  const others = [...programme, ...listed].filter(({ title }) => title !== vote?.title);
  return [...vote ? [vote] : [], ...others, ...ofElections(f), ...ofRatings(f), ...ofQuestions(f)].sort((a, b) => (a.number ?? 0) - (b.number ?? 0));
}

/** Sums up the open matters. A desk that is out of date can't know what others have begun since. */
export function leftOpen(f: Facts, matters: readonly Matter[]): Phrase {
  if (!f.fresh || f.desk?.ahead === undefined) return ["desk.left.unknown"];
  return matters.length === 0 ? ["desk.left.nothing"] : ["desk.left.count", { count: matters.length }];
}

/** Questions wait with an interrupted item, but not beyond the session. */
function ofQuestions(f: Facts): readonly Matter[] {
  const count = isLastSitting(f) ? owedAtClosing(f) : talking(f) ? 0 : unanswered(f).length;
  return count === 0 ? [] : [{ number: undefined, title: say("desk.unanswered_count", { count }), state: ["desk.left.unanswered"], key: ["desk.go_back"] }];
}

function ofProgramme(f: Facts): readonly Matter[] {
  const vote = f.votes?.votes[f.desk?.ahead?.failed_programme ?? ""];
  if (vote === undefined) return [];
  return [{ number: numberOf(f.agenda, vote.item), title: vote.title, state: ["desk.left.programme"], key: ["desk.prepare"], does: prepares(adopting()) }];
}

function ofElections(f: Facts): readonly Matter[] {
  return unconfirmed(f).map((election) => ({
    number: numberOf(f.agenda, election.item), title: confirmingTitle(f, election), state: ["desk.left.unconfirmed"], key: ["desk.prepare"], does: voteOnResolution(f, election), reminder: true,
  }));
}

/** The law leaves these to this session or the next: before it closes, the chair is reminded. */
function ofRatings(f: Facts): readonly Matter[] {
  const declared = (f.votes?.order ?? []).flatMap((id) => f.votes?.votes[id] ?? []).filter(stands);
  const votedOn = (name: string, after: number): boolean =>
    declared.slice(after + 1).some(({ title, sheet }) => title.includes(name) || sheet?.lines.some((line) => line.name === name));
  return !isLastSitting(f) ? [] : declared.flatMap((vote, place) => consequences(vote).filter(({ name }) => !votedOn(name, place)).map(
    ({ name, outcome, does }): Matter => ({ number: numberOf(f.agenda, vote.item), title: name, state: ["desk.left.follows", { what: outcomeWord(outcome) }], key: ["desk.prepare"], does }),
  ));
}

function ofVote(f: Facts, vote: VotePart): Matter | undefined {
  if (vote.stage === "declared" || vote.stage === "annulled") return undefined;
  const matter = { number: numberOf(f.agenda, vote.item), title: vote.title, key: ["desk.left.go"] as const };
  if (vote.stage === "prepared") return { ...matter, state: ["desk.left.prepared"] };
  const state: Phrase = vote.closed_at === undefined ? ["words.outcome_under_way"] : ["desk.left.undeclared", { time: moment(vote.closed_at / 1000) }];
  const does = nextAct(f)?.does;
  const declares = does !== undefined && "command" in does && does.command.do === "DeclareResult";
  return { ...matter, state, blocks: true, ...(declares ? { key: ["desk.left.declare"], does } : {}) };
}

const talking = (f: Facts): boolean => f.floor?.speech !== undefined || (nextToSpeak(f) !== undefined && phaseOf(f) !== "declared");

/** An item that is listed for its speakers is only interrupted; one that lacks its vote returns anyhow. */
export function endsSitting(f: Facts, sitting: string): Command {
  return { do: "CloseSitting", sitting, ...(talking(f) ? { leave_waiting: true } : {}) };
}

/** An item that has had its say and its vote simply ends with the sitting. */
function underWay(f: Facts): Matter | undefined {
  const item = itemOf(f, f.agenda?.under_way);
  const owed = f.desk?.ahead?.owed === true;
  if (item === undefined || !(owed || talking(f))) return undefined;
  return { number: numberOf(f.agenda, item.id), title: item.title, state: [owed ? "desk.left.under_way" : "desk.left.talking"], key: ["desk.left.go"] };
}

function ofItem(f: Facts, item: ItemShape, voting: boolean): Matter {
  const inGroups = f.desk?.ahead?.in_groups.includes(item.id) === true;
  const minutes = item.id === f.desk?.ahead?.minutes;
  const waits = item.used > 0 ? "interrupted" : "not_begun";
  const state = minutes ? "minutes" : item.unvoted ? "unvoted" : inGroups ? "in_groups" : waits;
  const startable = !inGroups && !voting && f.session?.sittings[f.session.sitting ?? ""]?.stage === "open";
  return {
    number: numberOf(f.agenda, item.id), title: item.title, state: [`desk.left.${state}`],
    key: [startable ? "desk.left.go" : "desk.go_back"], does: startable ? starts(f, item.id) : undefined,
  };
}

const WEEKDAYS = ["sunday", "monday", "tuesday", "wednesday", "thursday", "friday", "saturday"] as const;

/** "sáng thứ Năm, 10/12/2026": a title such as "Khai mạc" would not say which sitting is meant. */
export function whenHeld(sitting: SittingShape): string {
  const iso = sitting.starts.slice(0, 10);
  const weekday = WEEKDAYS[new Date(`${iso}T00:00:00Z`).getUTCDay()];
  if (weekday === undefined) return sitting.title;
  const day = `${say(`desk.weekday.${weekday}`)}, ${iso.split("-").reverse().join("/")}`;
  const starts = plannedHour(sitting.starts);
  return starts === undefined ? day : say(`desk.daytime.${starts < "12" ? "morning" : starts < "18" ? "afternoon" : "evening"}`, { day });
}
