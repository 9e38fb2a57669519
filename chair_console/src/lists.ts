/** The right column by phase: the list the moment is about. */

import type { Choice, CorrectionShape, Form, Unreached, VotePart } from "../../hub/client/protocol.ts";
import type { IconName } from "../../hub/client/parts/Icon.tsx";
import { hour } from "../../hub/client/format.ts";
import { sorted } from "../../hub/client/names.ts";
import { boxOf } from "../../hub/client/scenes/box-facts.ts";
import { isShutOut } from "../../hub/client/shut-out.ts";
import { holders } from "./box/holders.ts";
import { type Facts, SECOND, delegatesOf, groupOf, isHere, nameOf, personOf, seatOf } from "./facts.ts";
import { countsInBreak } from "./middle.ts";
import type { Phase } from "./phase.ts";
import type { Phrase, Words } from "./words.ts";

export type Lead = { readonly icon: IconName; readonly loss?: boolean } | { readonly mark: Choice } | { readonly seat: "absent" | "suspended" | "unpressed" | "silent" };

export interface Row {
  readonly person: string;
  readonly name: string;
  readonly lead: Lead;
  readonly facts: readonly Words[];
  /** The desk can remind this person. */
  readonly remind?: boolean;
  readonly correction?: CorrectionShape;
}

export interface Group {
  readonly title: Phrase;
  readonly note?: Phrase;
  readonly rows: readonly Row[];
}

export interface List {
  readonly groups: readonly Group[];
  /** Stands below the list. */
  readonly foot?: Phrase;
}

/** "Tổ 4" where the group has a number, else its own name. */
export function shortGroup(f: Facts, person: string): Words {
  const name = groupOf(f, person);
  const number = /\d+/u.exec(name)?.[0];
  return number !== undefined && personOf(f, person)?.group !== undefined ? ["desk.group_short", { number }] : name;
}

/** The seat, or the remote room, and what is wrong with the device. */
function place(f: Facts, person: string): Words {
  const known = personOf(f, person);
  const room = f.session?.rooms[f.attendance?.people[person]?.room ?? known?.room ?? ""];
  if (room?.kind === "remote") return room.name;
  const seat = seatOf(f, person);
  return seat ? ["desk.seat", { seat }] : shortGroup(f, person);
}

function lostWords(f: Facts, person: string): Phrase | undefined {
  const since = f.lost[person];
  return since === undefined ? undefined : ["desk.lost_for", { seconds: Math.max(0, Math.round((f.now - since) / SECOND)) }];
}

function rows(f: Facts, people: readonly string[], row: (person: string) => Omit<Row, "person" | "name">): Row[] {
  return sorted(people.map((person) => ({ person, name: nameOf(f, person), ...row(person) })), ({ name }) => name);
}

function absent(f: Facts): Group {
  const away = delegatesOf(f).filter(({ id }) => !isHere(f, id) && !isShutOut(f.attendance, id)).map(({ id }) => id);
  return {
    title: ["words.absent"], note: ["words.delegates", { count: away.length }],
    rows: rows(f, away, (person) => ({ lead: { seat: "absent" }, facts: [shortGroup(f, person), attends(f, person)] })),
  };
}

/** How somebody attends, in words. */
export function attends(f: Facts, person: string): Phrase {
  if (personOf(f, person)?.suspended) return ["desk.suspended_delegate"];
  if (isShutOut(f.attendance, person)) return ["desk.shut_out"];
  const whom = personOf(f, person)?.represents;
  if (whom && f.attendance?.people[person]?.kind === "behalf") return ["desk.stands_in", { name: nameOf(f, whom) }];
  return [`desk.attends.${f.attendance?.people[person]?.kind ?? "unknown"}`];
}

function waitingFor(f: Facts, people: readonly string[], title: Phrase, still: Phrase): Group {
  const list = rows(f, people, (person) => {
    const lost = lostWords(f, person);
    return {
      lead: lost ? { icon: "lost", loss: true } : { seat: "unpressed" },
      facts: [place(f, person), lost ?? still],
      remind: f.vote?.stage !== "closed" && f.vote?.interrupted_at === undefined,
    };
  });
  // Whose device is lost needs somebody's help first.
  const troubled = list.filter(({ lead }) => "icon" in lead);
  return { title, note: ["words.delegates", { count: people.length }], rows: [...troubled, ...list.filter((row) => !troubled.includes(row))] };
}

/** Hands are raised and papers marked without a device: none is waited for. */
const AT_DEVICES: ReadonlySet<Form> = new Set(["named", "secret"]);

function ready(f: Facts): List {
  const told = f.vote?.ready;
  if (f.vote === undefined || told === undefined || !AT_DEVICES.has(f.vote.form)) return { groups: [absent(f)] };
  const not = delegatesOf(f).filter(({ id }) => isHere(f, id) && told[id] === undefined).map(({ id }) => id);
  return { groups: [waitingFor(f, not, ["desk.not_ready"], ["desk.device_not_ready"]), absent(f)] };
}

function corrections(f: Facts): Group[] {
  const open = Object.values(f.vote?.corrections ?? {}).filter(({ confirmed_by }) => confirmed_by === undefined);
  if (open.length === 0) return [];
  return [{
    title: ["desk.corrections"], note: ["desk.second_person"],
    rows: open.map((correction) => ({
      person: correction.person, name: nameOf(f, correction.person), correction,
      lead: { mark: correction.choice }, facts: [["desk.entered_by", { name: nameOf(f, correction.entered_by) }], correction.reason],
    })),
  }];
}

/** Who was on the vote's roll and counts no more. */
export function leavers(f: Facts): readonly string[] {
  return (f.vote?.roll ?? []).filter((person) => !isHere(f, person) || !personOf(f, person)?.mandate);
}

function departed(f: Facts): Group {
  const gone = rows(f, leavers(f), (person) => {
    const at = f.attendance?.people[person]?.at;
    const why: Words[] = isHere(f, person) ? [[personOf(f, person)?.suspended ? "desk.suspended_delegate" : "desk.halt_no_mandate"]] : [attends(f, person), ...(at === undefined ? [] : [hour(at / 1000)])];
    return { lead: { seat: personOf(f, person)?.suspended ? "suspended" : "absent" }, facts: [shortGroup(f, person), ...why] };
  });
  return gone.length === 0 ? absent(f) : { title: ["desk.halt_left", { count: gone.length }], rows: gone };
}

/** The committee; where the council has chosen none, those who may enter figures in its place. */
function counting(f: Facts, vote: VotePart): List {
  const members = vote.committee ?? f.desk?.committee?.members;
  const people = members ?? vote.count?.counters;
  if (people === undefined) return { groups: [absent(f)] };
  const listed = people.map((person, rank): Row => ({
    person, name: nameOf(f, person), lead: { icon: "people" },
    facts: [...(members ? [[rank === 0 ? "desk.count_head" : "desk.count_member"] as const] : []), shortGroup(f, person)],
  }));
  const group: Group = { title: [members ? "desk.count_committee" : "desk.count_counters"], rows: listed };
  return { groups: [group], ...(vote.count ? { foot: ["desk.count_note"] as const } : {}) };
}

/** Those at home who have not pressed, and the rooms that have not reported. */
function handsMissing(f: Facts, { afar, hands, stage }: VotePart): Group[] {
  if (afar === undefined || afar.settled) return [];
  const rooms = Object.entries(afar.rooms).filter(([room]) => hands?.[room] === undefined).map(([room, count]): Row => ({
    person: room, name: f.session?.rooms[room]?.name ?? room, lead: { icon: "screen" }, facts: [["words.delegates", { count }]],
  }));
  const home = waitingFor(f, afar.missing, ["desk.not_pressed"], [stage === "open" ? "desk.ballot_open" : "desk.ballot_closed"]);
  const groups: Group[] = [home, { title: ["desk.hands_rooms_missing"], rows: rooms }];
  return groups.filter((group) => group.rows.length > 0);
}

/** Who is present and cut off from an open vote. Whoever has voted may be trying to change the ballot. */
export function cutOff(f: Facts): readonly string[] {
  const { vote } = f;
  if (vote?.stage !== "open" || !AT_DEVICES.has(vote.form)) return [];
  const roll = vote.roll ?? delegatesOf(f).map(({ id }) => id);
  return roll.filter((person) => person in f.lost && isHere(f, person));
}

/** During a vote on devices: how many are cut off, or that the hub does not know. */
export function connectionWarning(f: Facts): Phrase | undefined {
  if (f.connectionsUnknown) return ["desk.connections_unknown"];
  const count = cutOff(f).length;
  return count > 0 ? ["desk.cut_off_count", { count }] : undefined;
}

/** Returns the mark of a lost connection, unless the hub only suspects one. */
function unreachedLead(why: Unreached): Lead {
  return why === "maybe_cut_off" ? { seat: "silent" } : { icon: "lost", loss: true };
}

/** Those whom a named vote did not reach, in one group for each reason. */
function unreached(f: Facts, { unreached_people: people = {} }: VotePart): Group[] {
  return [...new Set(Object.values(people))].map((why) => {
    const own = Object.keys(people).filter((person) => people[person] === why);
    return {
      title: [`words.unreached.${why}`], note: ["words.delegates", { count: own.length }],
      rows: rows(f, own, (person) => ({ lead: unreachedLead(why), facts: [place(f, person)] })),
    };
  });
}

function open(f: Facts): List {
  const { vote } = f;
  if (vote?.halt?.missing) return { groups: [departed(f), ...corrections(f)] };
  if (vote?.form === "paper") return counting(f, vote);
  if (vote?.form === "hands") return { groups: [...handsMissing(f, vote), absent(f)] };
  if (vote?.voted === undefined || vote.roll === undefined) {
    const away = waitingFor(f, cutOff(f), ["desk.cut_off"], ["desk.ballot_open"]);
    return { groups: [...corrections(f), ...filled([away]), absent(f)], foot: ["desk.secret_note"] };
  }
  const { voted } = vote;
  const not = vote.roll.filter((person) => voted[person] === undefined && !vote.unreached_people?.[person] && !boxOf(f.box, vote)?.unissued.includes(person));
  const running = vote.stage === "open";
  const still = vote.interrupted_at === undefined ? "desk.ballot_open" : "desk.ballot_halted";
  const foot: Phrase = vote.form === "secret" ? ["desk.secret_note"] : [running ? "desk.named_note" : "words.revealed_after"];
  const title: Phrase = running ? ["desk.not_pressed"] : ["words.silent"];
  const away = waitingFor(f, cutOff(f).filter((person) => voted[person] !== undefined), ["desk.cut_off_voted"], [still]);
  return { groups: [...corrections(f), ...unreached(f, vote), waitingFor(f, not, title, [running ? still : "desk.ballot_closed"]), ...filled([away])], foot };
}

const keyHolders = (f: Facts): Group => ({ title: ["desk.box.keys"], rows: holders(f) });
const filled = (groups: readonly Group[]): Group[] => groups.filter((group) => group.rows.length > 0);

/** Whoever is waited for stands first. */
function readyForBox(f: Facts): List {
  const { keyless = [], obstacle, sealing } = f.box ?? {};
  const groups = [waitingFor(f, keyless, ["desk.not_ready"], ["desk.device_not_ready"]), ...(sealing?.stage === "discharged" ? [] : [keyHolders(f)])];
  return { groups: [...filled(obstacle === undefined || obstacle === "box_few_credentials" ? groups : groups.reverse()), absent(f)] };
}

function aroundBox(f: Facts): List {
  const usual = open(f);
  const without = rows(f, boxOf(f.box, f.vote)?.unissued ?? [], (person) => ({ lead: { icon: "lost", loss: true }, facts: [place(f, person)] }));
  const keys = f.vote?.stage === "open" ? [] : [keyHolders(f)];
  return { ...usual, groups: [...keys, ...filled([{ title: ["words.unissued"], rows: without }]), ...usual.groups] };
}

export type Answer = Choice | "silent" | "absent";
export const ANSWERS: readonly Answer[] = ["for", "against", "abstain", "silent", "absent"];

/** Who answered so, by name; undefined where nobody may know. */
export function answered(f: Facts, answer: Answer): readonly Row[] | undefined {
  const { vote } = f;
  if (vote?.choices === undefined || vote.roll === undefined) return undefined;
  const { choices, roll } = vote;
  const suspended = f.attendance?.suspended ? Object.values(f.people?.people ?? {}).filter((person) => person.suspended) : [];
  const people = answer === "absent"
    ? [...delegatesOf(f), ...suspended].map(({ id }) => id).filter((id) => !roll.includes(id) && !isShutOut(f.attendance, id))
    : roll.filter((id) => (choices[id] ?? "silent") === answer);
  const lead: Lead = answer === "silent" || answer === "absent" ? { seat: answer } : { mark: answer };
  return rows(f, people, (person) => {
    if (answer === "absent" && personOf(f, person)?.suspended) return { lead: { seat: "suspended" }, facts: [shortGroup(f, person), attends(f, person)] };
    const why = vote.unreached_people?.[person];
    if (why) return { lead: unreachedLead(why), facts: [shortGroup(f, person), [`words.unreached.${why}`]] };
    return { lead, facts: [shortGroup(f, person), ...(vote.corrected?.includes(person) ? [["desk.by_correction"] as const] : [])] };
  });
}

function planned(f: Facts): List {
  const waiting = delegatesOf(f).filter(({ id }) => f.attendance?.people[id] === undefined).map(({ id }) => id);
  const away = absent(f);
  const recorded = away.rows.filter(({ person }) => f.attendance?.people[person] !== undefined);
  const group: Group = {
    title: ["desk.not_checked_in"], note: ["words.delegates", { count: waiting.length }],
    rows: rows(f, waiting, (person) => ({ lead: { seat: "unpressed" }, facts: [place(f, person), shortGroup(f, person)] })),
  };
  return { groups: recorded.length > 0 ? [group, { ...away, rows: recorded, note: ["words.delegates", { count: recorded.length }] }] : [group] };
}

/** Undefined where the queue, or the named answers, stand there. */
export function listOf(f: Facts, phase: Phase): List | undefined {
  switch (phase) {
    case "ready": return f.vote?.verifiable ? readyForBox(f) : ready(f);
    case "open": case "interrupted": case "closed": case "counting": return f.vote?.verifiable && phase !== "interrupted" ? aroundBox(f) : open(f);
    case "planned": return planned(f);
    default: return countsInBreak(f, phase) ? open(f) : undefined;
  }
}
