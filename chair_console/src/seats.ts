/** The hall as whoever presides sees it: the hub's plan, and what each seat shows in this phase. */

import { of } from "../../hub/client/format.ts";
import { HOME } from "../../hub/client/media/party.ts";
import { type Seat, type SeatFacts, type SeatKind, type SeatPhase, type SeatState, seatState } from "../../hub/client/parts/seats.ts";
import { siteName } from "../../hub/client/scenes/plan.ts";
import { isShutOut } from "../../hub/client/shut-out.ts";
import { type Shown, type Facts, inGroup, isHere, personOf, waitingOf } from "./facts.ts";
import { roomOf } from "./hearing.ts";
import type { Phase } from "./phase.ts";
import { membersOf, rollOf } from "./room.ts";
import { joined, say } from "./words.ts";

/** What the seats tell in this phase; who has dropped a secret ballot is not told to everybody at the desk. */
export function seatPhase(f: Shown, phase: Phase): SeatPhase {
  const { vote } = f;
  switch (phase) {
    case "ready":
      return vote?.ready === undefined || vote.form === "hands" || vote.form === "paper" ? "talk" : "ready";
    case "open":
    case "interrupted":
    case "counting":
    case "closed":
      return vote?.voted === undefined ? "talk" : "open";
    case "declared":
      return vote?.choices === undefined ? "talk" : "declared";
    default:
      return "talk";
  }
}

function factsOf(f: Facts, person: string, places: ReadonlyMap<string, number>): SeatFacts {
  const { vote } = f;
  const asking = places.get(person);
  const choice = vote?.choices?.[person];
  return {
    present: vote?.roll && vote.stage !== "prepared" ? vote.roll.includes(person) && (!vote.halt || isHere(f, person) || person in (vote.voted ?? {})) : isHere(f, person),
    ...(f.lost[person] === undefined ? {} : { connected: false }),
    shutOut: isShutOut(f.attendance, person),
    suspended: personOf(f, person)?.suspended === true,
    speaking: f.floor?.speech?.person === person,
    ready: vote?.ready?.[person] !== undefined,
    pressed: vote?.voted?.[person] !== undefined,
    ...(asking === undefined ? {} : { asking }),
    ...(choice ? { choice } : {}),
    unreached: vote?.unreached_people?.[person] === "cut_off",
  };
}

export function personStates(f: Facts, phase: Phase): (person: string) => SeatState {
  const shown = seatPhase(f, phase);
  const places = new Map(waitingOf(f).map(({ person }, index) => [person, index + 1]));
  return (person) => {
    const facts = factsOf(f, person, places);
    // Only while the room talks does the roll of a vote say nothing about who is here.
    return seatState(shown === "talk" ? { ...facts, present: isHere(f, person) } : facts, shown);
  };
}

export function seatStates(f: Facts, phase: Phase): (seat: Seat) => SeatState {
  const stateOf = personStates(f, phase);
  return ({ person }) => (person === undefined ? { kind: "vacant" } : stateOf(person));
}

const LEGENDS: Readonly<Record<SeatPhase, readonly SeatKind[]>> = {
  talk: ["speaking", "asking", "present", "lost", "absent"],
  ready: ["ready", "unready", "lost", "absent"],
  open: ["pressed", "unpressed", "lost", "absent"],
  declared: ["for", "against", "abstain", "silent", "absent"],
};

export interface Legend {
  readonly state: SeatState;
  readonly count?: number | string;
}

/** Counts the room's delegates, with a seat or without, and no guests. Who speaks or asks is present all the same; whose device is lost too. */
export function legendOf(f: Facts, phase: Phase): readonly Legend[] {
  const shown = seatPhase(f, phase);
  const suspended = inGroup(f) ? [] : Object.values(f.people?.people ?? {}).filter((person) => person.suspended);
  const states = [...membersOf(f), ...suspended].map(({ id }) => id).map(personStates(f, phase)).map(({ kind }) => kind);
  const count = (kind: SeatKind): number => states.filter((one) => one === kind).length;
  const { present = 0, absent = 0 } = inGroup(f) ? { present: rollOf(f).present, absent: count("absent") } : f.attendance ?? {};
  const known: Partial<Record<SeatKind, number>> = shown === "talk" ? { present, absent, asking: waitingOf(f).length } : {};
  const usual = LEGENDS[shown];
  const kinds = [...usual, ...(["lost", "shut_out", "suspended"] as const).filter((kind) => !usual.includes(kind) && count(kind) > 0)];
  return kinds.map((kind): Legend => {
    const state = (kind === "asking" ? { kind, place: 1 } : { kind }) as SeatState;
    // The counts of a result stand above, with their shares.
    if (kind === "speaking" || shown === "declared") return { state };
    if (kind === "lost" && f.connectionsUnknown) return { state, count: say("desk.unknown_count") };
    return { state, count: known[kind] ?? count(kind) };
  });
}

/** Return the lines of the legend that tell of a fault. Only those stand under the plan. */
export function troublesOf(f: Facts, phase: Phase): readonly Legend[] {
  return legendOf(f, phase).filter(({ state, count }) => (state.kind === "lost" || state.kind === "shut_out") && count !== 0);
}

/** More remote rooms than this are added up, so that no name is cut. */
const MOST_NAMED = 3;

/** Say in one line how many delegates attend in each remote room and at home, if any belong there. */
export function remoteWords(f: Facts): string | undefined {
  const remote = membersOf(f).map(({ id }) => ({ room: roomOf(f, id), here: isHere(f, id) })).filter(({ room }) => f.session?.rooms[room]?.kind === "remote");
  const atHome = remote.filter(({ room, here }) => room === HOME && here).length;
  const inRooms = remote.filter(({ room }) => room !== HOME);
  const rooms = [...new Set(inRooms.map(({ room }) => room))];
  const present = (people: typeof remote): string => of(people.filter(({ here }) => here).length, people.length);
  const named = rooms.length > MOST_NAMED
    ? [say("desk.remote_rooms", { count: rooms.length, present: present(inRooms) })]
    : rooms.map((id) => `${siteName(f.session?.rooms[id]?.name ?? id)} ${present(inRooms.filter(({ room }) => room === id))}`);
  const places = joined([...named, atHome > 0 ? say("desk.remote_home", { count: atHome }) : ""]);
  return places === "" ? undefined : say("desk.remote_places", { places });
}
