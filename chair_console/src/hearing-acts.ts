/** What the desk can do about a speaker afar whom the hall does not hear: the gold key, and the cures in their order. */

import { forRecord } from "../../hub/client/catalogue.ts";
import { speechLeft } from "../../hub/client/figures.ts";
import { moment } from "../../hub/client/format.ts";
import type { IconName } from "../../hub/client/parts/Icon.tsx";
import { type NextAct, DUE, NOT_DUE } from "./act.ts";
import type { Doing } from "./asking.ts";
import { type Facts, isExcluded, nameOf } from "./facts.ts";
import { type Speaker, isFault, isWallExcluded, minderOf, placeOf, speakerAfar, verdictWords, wallTrouble } from "./hearing.ts";
import { type Phrase, type Words, say } from "./words.ts";

/** How long somebody who is called has to open their microphone. */
const CALL_SECONDS = 15;

type Act = Omit<NextAct, "small" | "bold">;

export interface Cure {
  readonly what: Phrase;
  readonly how: Phrase;
  readonly key?: { readonly act: string; readonly label: Words; readonly icon?: IconName; readonly does?: Doing };
}

/** The gold key during a speech; `usual` is what it would be if the hall heard. */
export function hearingAct(f: Facts, usual: NextAct): NextAct {
  const person = f.floor?.speech?.person;
  if (person !== undefined && isExcluded(f, `person/${person}`)) {
    return { ...postponing(f, usual), reason: ["desk.speaker_excluded", { name: nameOf(f, person) }], small: DUE, bold: ["desk.off.private"] };
  }
  const speaker = speakerAfar(f);
  if (speaker === undefined) return usual;
  const later = postponing(f, usual);
  if (isFault(speaker)) {
    const stands = f.floor?.speech?.ends_at === undefined;
    return { ...mending(f, speaker) ?? later, small: ["desk.voice.unheard_short"], bold: [stands ? "desk.voice.clock_stands" : "desk.voice.clock_runs"] };
  }
  if (speaker.state !== "called" && speaker.state !== "left") return usual;
  const waits = speaker.state === "called" && speaker.seconds < CALL_SECONDS;
  return { ...later, mode: waits ? "allowed" : "now", small: waits ? NOT_DUE : DUE, bold: verdictWords(speaker) };
}

/** On to the next, the turn kept; of a speech whose time is up there is nothing to keep. */
function postponing(f: Facts, usual: NextAct): Act {
  const speech = f.floor?.speech;
  if (speech === undefined || speechLeft(speech, f.now) <= 0) return usual;
  const next = usual.does && "command" in usual.does ? usual.does.command : undefined;
  const call = next?.do === "GiveFloor" ? next.request : undefined;
  const command = { do: "PostponeSpeech", speech: speech.id } as const;
  const shared = { mode: "now", act: `postpone:${speech.id}:${call ?? ""}`, icon: "call" } as const;
  return call === undefined
    ? { ...shared, reason: ["desk.cure.turn_kept"], label: ["desk.cure.later"], does: { command } }
    : { ...shared, reason: ["desk.cure.next"], label: usual.label, does: { command: { ...command, call } } };
}

function mending(f: Facts, speaker: Speaker): Act | undefined {
  const { party, state, room, person = "" } = speaker;
  const name = room ? placeOf(f, speaker) : nameOf(f, person);
  if (state === "microphone") {
    return { mode: "now", act: `remind:${party}`, icon: "bell", reason: ["desk.cure.remind", { name }], label: ["desk.cure.check"], does: { remind: party } };
  }
  if (state === "line") {
    const command = { do: "Admit", ...(room ? { places: [room] } : { people: [person] }) } as const;
    return f.link?.waiting?.includes(party) ? { mode: "now", act: `admit:${party}`, icon: "door", reason: name, label: ["desk.cure.admit"], does: { command } } : undefined;
  }
  if (isWallExcluded(f)) return undefined;
  const shared = { icon: "bell", reason: ["words.wall_silent"] } as const;
  // The key stays where it is: a second press must not take the speaker's floor.
  if (technicianCalled(f, speaker.since)) return { ...shared, mode: "locked", act: "technician:called", label: ["desk.cure.technician_called"] };
  return { ...shared, mode: "now", act: "technician", label: ["desk.cure.technician"], does: { command: { do: "CallTechnician", text: forRecord(() => say("words.wall_silent")) } } };
}

/** A call about an earlier fault says nothing of this one. */
function technicianCalled(f: Facts, since: number): boolean {
  return Object.values(f.notices?.notices ?? {}).some(({ kind, sender, at, answered_by }) => kind === "call_technician" && at >= since && sender === f.own?.person && answered_by === undefined);
}

export function cures(f: Facts, speaker: Speaker, usual: NextAct): readonly Cure[] {
  const key = mending(f, speaker);
  const later = postponing(f, usual);
  const last: Cure = later === usual
    ? { what: ["desk.thank"], how: ["desk.cure.time_up"], key: usual }
    : { what: [later.label === usual.label ? "desk.cure.next" : "desk.cure.turn_kept"], how: ["desk.cure.time_kept"], key: later };
  return [{ ...firstCure(f, speaker), ...(key && { key }) }, ...spareCure(f, speaker), last];
}

function firstCure(f: Facts, speaker: Speaker): Cure {
  const name = minderOf(f, speaker);
  if (speaker.state === "loudspeaker" && isWallExcluded(f)) return { what: ["desk.wall_excluded"], how: ["desk.wall_excluded_cure"] };
  if (speaker.state === "loudspeaker") return { what: ["desk.cure.technician"], how: (f.audibility?.hall_silent ? undefined : wallTrouble(f)?.[1]) ?? ["words.wall_cure_unconnected"] };
  if (speaker.state === "line") {
    return f.link?.waiting?.includes(speaker.party) ? { what: ["desk.cure.admit"], how: ["desk.chain.at_door"] } : { what: ["desk.cure.phone", { name }], how: ["desk.cure.reconnects"] };
  }
  const at = f.remindedAt ?? 0;
  return { what: [speaker.room ? "desk.cure.remind_operator" : "desk.cure.remind", { name }], how: at > speaker.since ? ["desk.cure.reminded", { time: moment(at / 1000) }] : ["desk.cure.shown_there"] };
}

function spareCure(f: Facts, { state, party }: Speaker): readonly Cure[] {
  if (state !== "microphone" || !f.audibility?.spare?.includes(party)) return [];
  return [{ what: ["desk.cure.spare"], how: ["desk.cure.spare_hears"], key: { act: "switch", icon: "microphone", label: ["desk.cure.switch"], does: { remind: party, switch: true } } }];
}
