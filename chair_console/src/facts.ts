/** All the desk knows at one moment, and the small questions it asks of it. */

import type { AttendanceKind, Audibility, CommandName, ItemShape, Link, NoteKind, PartName, Parts, PersonShape, Presence, QueueShape, RefusalReason, SittingShape } from "../../hub/client/protocol.ts";
import { isShutOut } from "../../hub/client/shut-out.ts";

export type Shown = { readonly [N in PartName]: Parts[N] | undefined };

export interface Facts extends Shown {
  readonly screens: Presence["screens"];
  /** Whose tablet was there and is not any more, and since when (µs). */
  readonly lost: Readonly<Record<string, number>>;
  /** The hub cannot reach the other hubs: `lost` is empty, and `screens` may be stale. */
  readonly connectionsUnknown?: boolean;
  /** The hub's time (µs), in whole seconds. */
  readonly now: number;
  /** Whether what is shown is what is. */
  readonly fresh: boolean;
  /** Why nothing is sent meanwhile, as refusals call it. */
  readonly rests?: RefusalReason;
  readonly may: (name: CommandName) => boolean;
  /** The room this desk is of. */
  readonly room?: string;
  /** Usual steps this desk does not want to be reminded of. */
  readonly passedOver?: ReadonlySet<string>;
  /** Whether the hall hears those afar; only at the plenary's desk, and only while fresh. */
  readonly audibility?: Audibility | undefined;
  readonly link?: Link | undefined;
  /** When this desk last reminded a speaker of their microphone (µs). */
  readonly remindedAt?: number;
  /** The kind of note that is typed and not saved, and how many saved ones the hub lacks. */
  readonly typed?: NoteKind | undefined;
  readonly unsentNotes?: number;
}

export const SECOND = 1_000_000;
export const MINUTE = 60 * SECOND;
const HERE: ReadonlySet<AttendanceKind | undefined> = new Set(["present", "late", "online"]);
/** The council's own clock, which the planned times are written in. */
const ZONE = "+07:00";

export function personOf(f: Shown, id: string | undefined): PersonShape | undefined {
  return f.people?.people[id ?? ""];
}

export function nameOf(f: Shown, id: string | undefined): string {
  return personOf(f, id)?.name ?? id ?? "";
}

/** The delegate group; of whoever is in none, what they are. */
export function groupOf(f: Shown, id: string): string {
  const person = personOf(f, id);
  return f.people?.groups[person?.group ?? ""] ?? person?.title ?? "";
}

export function isHere(f: Shown, id: string): boolean {
  return HERE.has(f.attendance?.people[id]?.kind) && !isShutOut(f.attendance, id);
}

export function delegatesOf(f: Shown): readonly PersonShape[] {
  return (f.people?.order ?? []).flatMap((id) => {
    const person = f.people?.people[id];
    return person?.mandate ? [person] : [];
  });
}

export { numberOf } from "../../hub/client/figures.ts";

export function itemOf(f: Shown, id: string | undefined): ItemShape | undefined {
  return f.agenda?.items[id ?? ""];
}

/** The sitting under way, else the one that attendance is taken for, else the last. */
export function sittingOf(f: Shown): SittingShape | undefined {
  const current = f.session?.sittings[f.session.sitting ?? ""];
  if (current !== undefined && current.stage !== "closed") return current;
  return f.session?.sittings[f.attendance?.sitting ?? ""] ?? current;
}

/** Whether this is the desk of a group's room: it discusses, and decides nothing. */
export function inGroup(f: Facts): boolean {
  return f.session?.rooms[f.room ?? "hall"]?.kind === "group";
}

export function queueOf(f: Shown): readonly QueueShape[] {
  return (f.floor?.order ?? []).flatMap((id) => f.floor?.queue[id] ?? []);
}

/** No other sitting is planned: the session ends with this one. */
export function isLastSitting(f: Shown): boolean {
  return Object.values(f.session?.sittings ?? {}).every(({ id, stage }) => stage !== "planned" || id === sittingOf(f)?.id);
}

/** How many items wait beside the one under way. */
export function itemsLeft({ desk }: Shown): number {
  return (desk?.ahead?.items.length ?? 0) + (desk?.ahead?.in_groups.length ?? 0) + (desk?.ahead?.unconfirmed?.length ?? 0);
}

/** Absent, gone or shut out; told of those who wait and those who can be questioned. */
export function isAway(f: Shown, person: string): boolean {
  return f.desk?.ahead?.away.includes(person) === true;
}

/** Whether a closed sitting excludes a party: `person/ID` or `room/ID`. */
export function isExcluded(f: Pick<Facts, "desk">, party: string): boolean {
  return f.desk?.ahead?.excluded?.includes(party) === true;
}

/** Whoever is not there keeps their place until they are back. */
export function waitingOf(f: Shown): readonly QueueShape[] {
  return queueOf(f).filter(({ shut_out, person }) => !shut_out && !isAway(f, person));
}

export function nextToSpeak(f: Shown): QueueShape | undefined {
  return waitingOf(f)[0];
}

export function presidingOf(f: Shown, room = "hall"): string | undefined {
  return f.session?.rooms[room]?.presiding;
}

/** The programme is adopted with the first opening: from then on it changes with a reason only. */
export function isAdopted(f: Shown): boolean {
  return f.session !== undefined && f.session.stage !== "planned";
}

/** The hour of a planned time, as the office wrote it; nothing when it has none. */
export function plannedHour(text: string): string | undefined {
  return text.includes("T") ? text.slice(11, 16) : undefined;
}

/** A planned time, written in local time, as an hour (µs since 1970); nothing when it has none. */
export function plannedAt(text: string): number | undefined {
  if (!text.includes("T")) return undefined;
  const ms = Date.parse(`${text.length === 16 ? `${text}:00` : text}${ZONE}`);
  return Number.isNaN(ms) ? undefined : ms * 1000;
}

/** What stands on the seat of somebody, which is not what the plan calls it inside. */
export function seatOf(f: Shown, person: string | undefined): string | undefined {
  const seat = personOf(f, person)?.seat;
  return seat === undefined ? undefined : f.plan?.seats[seat]?.label ?? seat;
}

/** A header has no room for the term: "Kỳ họp thứ 31, HĐND tỉnh Nghệ An khóa XVIII". */
export function shortName(name: string): string {
  return name.replace(/,?\s*nhiệm kỳ.*$/iu, "").replace(/hội đồng nhân dân/iu, "HĐND");
}
