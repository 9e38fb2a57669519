/** What wall and desk both say of a verifiable vote: each member's state, the ballots, what the box waits for. */

import { text } from "../catalogue.ts";
import { issuedIn } from "../figures.ts";
import type { BoxPart, PeoplePart, SealingShape, TrusteeShape, VoteBoxShape, VotePart } from "../protocol.ts";
import { nameOf } from "./facts.ts";
import { say } from "./words.ts";

/** The part `box` is of the room's vote, and a wall may be fixed on an older one. */
export function boxOf(box: BoxPart | undefined, vote: VotePart | undefined): VoteBoxShape | undefined {
  return box?.vote?.vote === vote?.id ? box?.vote : undefined;
}

const MOODS = {
  no_key: "awaited", sending: "awaited", comparing: "awaited", unturned: "awaited", unwiped: "awaited", void: "awaited",
  made: "done", sealed: "done", holds: "done", turned: "done", wiped: "done",
  absent: "trouble", lost: "trouble", rejected: "trouble", objects: "trouble",
} as const;

type State = keyof typeof MOODS;
export interface Member { readonly person: string; readonly name: string; readonly state: State; readonly mood: (typeof MOODS)[State] }

function stateOf(sealing: SealingShape, person: string, one: TrusteeShape): State {
  const ifHere = (state: State): State => (one.present ? state : "absent");
  switch (sealing.stage) {
    case "pledging": return ifHere(one.pledge ? "made" : "no_key");
    case "dealing": return ifHere(one.dealing ? "made" : "sending");
    case "confirming": return one.confirmed ? "sealed" : ifHere("comparing");
    case "sealed": return one.wiped ? "lost" : ifHere("holds");
    case "broken": return sealing.fault_by === person ? "rejected" : "void";
    case "discharged": return one.wiped ? "wiped" : "unwiped";
  }
}

function atBox(box: VoteBoxShape, person: string, state: State): State {
  if (box.turned.includes(person)) return "turned";
  if (person in box.objections) return "objects";
  return state === "holds" && box.wait !== undefined && box.missing > 0 ? "unturned" : state;
}

export function membersOf(sealing: SealingShape | undefined, box?: VoteBoxShape): readonly Member[] {
  return sealing?.order.flatMap((person) => {
    const one = sealing.members[person];
    if (one === undefined) return [];
    const own = stateOf(sealing, person, one);
    const state = box && sealing.stage === "sealed" ? atBox(box, person, own) : own;
    return { person, name: one.name, state, mood: MOODS[state] };
  }) ?? [];
}

export function stateWord({ state }: Member): string {
  return say(`hall.box.member.${state}`);
}

export function faultWords({ fault, fault_by: by = "", members }: SealingShape): string | undefined {
  return fault && say("hall.box.fault", { name: members[by]?.name ?? "", why: text(`words.sealing_fault.${fault}`) });
}

export function objectionWords(box: VoteBoxShape | undefined, people: PeoplePart | undefined): readonly string[] {
  return Object.entries(box?.objections ?? {}).map(([person, why]) => say("hall.box.objection", { name: nameOf(people, person), why: text(`words.objection.${why}`) }));
}

export function ballotWords(vote: VotePart): string {
  const given = say(vote.stage === "open" ? "hall.box.issued" : "hall.box.returned", { issued: issuedIn(vote), returned: vote.pressed });
  return vote.unissued ? `${given} · ${text("words.unissued")} ${vote.unissued}` : given;
}

/** Keys are asked for only while they can still open the box. */
export function waitWords({ wait, missing }: VoteBoxShape): string {
  if (wait === undefined) return say("hall.box.opened");
  return missing === 0 ? say("hall.counting") : say(`hall.box.wait.${wait}`, { missing });
}
