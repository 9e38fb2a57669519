/** The hub's verdict on a speaker afar, in the desk's words. Pure. */

import { hour, moment } from "../../hub/client/format.ts";
import type { IconName } from "../../hub/client/parts/Icon.tsx";
import type { VoiceShape } from "../../hub/client/protocol.ts";
import { roundOf } from "../../hub/client/questioning.ts";
import { type Facts, SECOND, isExcluded, nameOf, nextToSpeak, personOf, sittingOf } from "./facts.ts";
import type { Phrase } from "./words.ts";

export interface Speaker extends VoiceShape {
  readonly party: string;
  /** The remote room whose devices carry the voice; none at home. */
  readonly room: string | undefined;
  readonly seconds: number;
  /** One display plays and another does not, so the hub cannot tell whether the hall hears. */
  readonly displaysDiffer: boolean;
}

export interface ChainLink {
  readonly icon: IconName;
  readonly name: Phrase;
  readonly state: Phrase;
  readonly broken: boolean;
}

export function roomOf(f: Facts, person: string): string {
  return f.attendance?.people[person]?.room ?? personOf(f, person)?.room ?? "";
}

/** Whoever has the floor from afar; with an empty floor, whoever has lost it by leaving. */
export function speakerAfar(f: Facts): Speaker | undefined {
  const speech = f.floor?.speech;
  const found = Object.entries(f.audibility?.voices ?? {}).find(([, { person, state }]) => (speech ? person === speech.person : state === "left"));
  if (found === undefined) return undefined;
  const [party, voice] = found;
  const room = party.startsWith("room/") ? party.slice("room/".length) : undefined;
  const displaysDiffer = f.audibility?.mute?.[0] !== undefined;
  return { ...voice, party, room, displaysDiffer, seconds: Math.max(0, Math.ceil((f.now - voice.since) / SECOND)) };
}

/** Whether a camera afar shows this person, so that the wall has a picture beside their name. */
export function isOnCamera(f: Facts, person: string): boolean {
  const room = roomOf(f, person);
  if (f.session?.rooms[room]?.kind !== "remote") return false;
  const { connected = [], sound_only = [], frozen = [] } = f.link ?? {};
  return [`person/${person}`, `room/${room}`].some((key) => connected.includes(key) && !sound_only.includes(key) && !frozen.includes(key));
}

export function isFault(speaker: Speaker | undefined): boolean {
  return speaker?.state === "microphone" || speaker?.state === "line" || speaker?.state === "loudspeaker";
}

export function verdictWords(speaker: Speaker): Phrase {
  const { state, seconds, since } = speaker;
  if (state === "microphone" || state === "line" || state === "loudspeaker") return ["desk.voice.unheard"];
  if (state === "starting" && speaker.displaysDiffer) return ["desk.voice.unconfirmed"];
  return [`desk.voice.${state}`, { seconds, time: hour(since / 1000) }];
}

/** Microphone, line, loudspeaker; what can't be known is never ticked. */
export function chain(f: Facts, { state, since, party, room }: Speaker): readonly ChainLink[] {
  const time = moment(since / 1000);
  const loudspeaker = f.audibility?.loudspeaker ?? "unknown";
  const microphone: Phrase = state === "microphone" ? ["desk.chain.silent", { time }] : [state === "line" ? "desk.chain.unknown" : "desk.chain.open"];
  const carries = f.link?.connected.includes(party) === true && !f.link.frozen?.includes(party);
  const lost: Phrase = f.link?.waiting?.includes(party) ? ["desk.chain.at_door"] : ["desk.chain.lost", { time }];
  return [
    { icon: state === "microphone" ? "mute" : "microphone", name: [room ? "desk.chain.room_microphone" : "desk.chain.microphone"], state: microphone, broken: state === "microphone" },
    { icon: state === "line" ? "lost" : "link", name: ["desk.chain.line"], state: state === "line" ? lost : [carries ? "desk.chain.connected" : "desk.chain.unknown"], broken: state === "line" },
    { icon: "loudspeaker", name: ["desk.chain.loudspeaker"], state: [`desk.chain.${loudspeaker}`], broken: loudspeaker !== "plays" && loudspeaker !== "unknown" },
  ];
}

/** The hall display plays remote voices, so the hall hears none while it is excluded. */
export function isWallExcluded(f: Facts): boolean {
  return isExcluded(f, "room/hall");
}

type Trouble = readonly [what: Phrase, cure: Phrase] | undefined;

/** What is wrong with the wall or the hall's sound while anybody attends from afar, and its cure. */
export function wallTrouble(f: Facts): Trouble {
  return reportedTrouble(f) ?? missingFeed(f);
}

/** Say that the hall sends no sound at all, while somebody afar is let in and should hear it. */
function missingFeed(f: Facts): Trouble {
  const { link } = f;
  if (link === undefined || link.away || !f.audibility?.needed || sittingOf(f)?.stage !== "open") return undefined;
  const sends = link.connected.includes("room/hall") && link.recording !== "soundless";
  const listens = (party: string): boolean => party !== "room/hall" && !link.waiting?.includes(party) && !isExcluded(f, party);
  return !sends && [...link.connected, ...link.listening ?? []].some(listens) ? [["desk.hall_silent"], ["desk.hall_unsent_cure"]] : undefined;
}

function reportedTrouble(f: Facts): Trouble {
  const { audibility } = f;
  // Without the media process the display is silent too, and the desk names that cause elsewhere.
  if (!audibility?.needed || f.link?.away) return undefined;
  if (audibility.hall_silent) return [["desk.hall_silent"], ["desk.hall_silent_cure"]];
  if (isWallExcluded(f)) {
    const remoteAllowed = Object.values(f.session?.rooms ?? {}).some(({ id, kind }) => kind === "remote" && !isExcluded(f, `room/${id}`));
    return remoteAllowed ? [["desk.wall_excluded"], ["desk.wall_excluded_cure"]] : undefined;
  }
  const { loudspeaker, frozen = [], mute = [] } = audibility;
  const picture: Trouble = frozen.length > 0 ? [["words.wall_frozen"], ["words.wall_cure_unconnected"]] : undefined;
  // A display may be silent on purpose all day, and must not hide another fault.
  if (mute[0] && loudspeaker === "unknown") {
    return picture ?? [["desk.display_mute", { names: mute.map(({ name }) => name).join(", ") }], [`words.wall_cure_${mute[0].state}`]];
  }
  // The display may be reporting to a hub that this one cannot reach.
  if (loudspeaker === "unknown" && f.connectionsUnknown) return undefined;
  if (loudspeaker !== "plays") return [[loudspeaker === "unknown" ? "words.wall_unproven" : "words.wall_silent"], [`words.wall_cure_${loudspeaker}`]];
  return picture;
}

/** Return the wall's trouble if this desk should be told unasked: a technician's always, another when a remote speaker has the floor or is next, or those afar hear nothing. */
export function wallWarning(f: Facts): Trouble {
  // The stage names this fault itself, with its cure.
  if (speakerAfar(f)?.state === "loudspeaker") return undefined;
  const isRemote = (person: string | undefined): boolean => person !== undefined && f.session?.rooms[roomOf(f, person)]?.kind === "remote";
  const toAsk = roundOf(f.questioning).find(({ stage }) => stage === "registered");
  const speakers = [f.floor?.speech?.person, nextToSpeak(f)?.person, toAsk?.person, f.questioning?.respondent];
  const matters = f.own?.roles.includes("technician") || f.audibility?.hall_silent || speakers.some(isRemote);
  return matters ? wallTrouble(f) : missingFeed(f);
}

/** The operator of somebody's room has said that its microphone is ready. */
export function isReady(f: Facts, person: string): boolean {
  return f.audibility?.ready?.includes(`room/${roomOf(f, person)}`) === true;
}

export function placeOf(f: Facts, speaker: Speaker): string {
  return f.session?.rooms[roomOf(f, speaker.person ?? "")]?.name ?? "";
}

/** Who can mend the microphone: the room's operator, or the speaker. */
export function minderOf(f: Facts, speaker: Speaker): string {
  return speaker.room ? speaker.operator || placeOf(f, speaker) : nameOf(f, speaker.person);
}
