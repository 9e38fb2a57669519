/** How it stands with somebody afar. Pure: facts go in; one state, its sentences and its keys come out. */

import { moment } from "../../../hub/client/format.ts";
import type { Capture, SpeechShape, VoiceShape } from "../../../hub/client/protocol.ts";
import type { Moment } from "../page.ts";
import type { KeyName, Standing } from "../standing.ts";
import type { Phrase, TabletKey } from "../words.ts";

export interface Facts {
  readonly role: "person" | "operator" | "watcher";
  readonly inside: boolean;
  readonly admitted: boolean;
  readonly moment: Moment;
  /** What a tablet in the hall would say and offer. */
  readonly standing: Standing;
  /** The speech that this device carries. */
  readonly speech: SpeechShape | undefined;
  /** The rules let this device's voice pass. */
  readonly mayBeHeard: boolean;
  readonly microphone: Capture["microphone"];
  /** The hub's verdict, as long as the hub is within reach. */
  readonly voice: VoiceShape | undefined;
  /** The name of another microphone that hears something. */
  readonly spare: string | undefined;
  readonly receiving: boolean;
  /** Connected, but no sound arrives. */
  readonly soundless: boolean;
  /** The browser plays nothing until the page is touched. */
  readonly blocked: boolean;
  /** The line is too narrow for the speaker's picture. */
  readonly weak: boolean;
  /** Who of an operator's room is next to speak, and whether the desk was told that they may be called. */
  readonly next: string | undefined;
  readonly ready: boolean;
  /** The desk waits for the hands of an operator's room. */
  readonly handsDue: boolean;
}

type Turn = "called" | "starting" | "heard" | "muted" | "silent" | "line" | "loudspeaker";
type Quiet = "outside" | "waiting" | "paused" | "cut" | "blocked" | "hands" | "connecting" | "next" | "ready" | "weak" | "listening";
export type AfarGold = "join" | "play" | "speak" | "unmute" | "finish" | "spare" | "devices" | "room_ready";
export type AfarKey = "postpone" | "not_ready";

export interface AfarState {
  readonly is: Turn | Quiet;
  /** The sentences, and what is left of a tablet's own keys. */
  readonly told: Standing;
  readonly gold?: AfarGold;
  readonly key?: AfarKey;
  /** What the key of the microphone says; only `mute` and `unmute` act. */
  readonly tool: "closed" | "missing" | "mute" | "unmute";
}

export function isUnheard({ is }: Pick<AfarState, "is">): boolean {
  return is === "silent" || is === "line" || is === "loudspeaker";
}

export function hasTurn({ is }: AfarState): boolean {
  return is in GOLD;
}

export function afarState(facts: Facts): AfarState {
  const takesPart = facts.role !== "watcher" && facts.inside && facts.admitted && facts.moment === "open";
  const passes = takesPart && facts.mayBeHeard;
  const free = takesPart && facts.standing.keys.includes("microphone_open");
  const sends = facts.microphone === "open" || facts.microphone === "silent";
  const tool = facts.microphone === "missing" ? "missing" : passes && sends ? "mute" : passes || free ? "unmute" : "closed";
  return { ...(passes ? inTurn(facts, turnOf(facts)) : inQuiet(facts, quietOf(facts))), tool };
}

/** This device knows first that it sends nothing; that it is heard, only the hub knows. */
function turnOf({ microphone, voice }: Facts): Turn {
  if (microphone === "closed" || microphone === "left") return "called";
  if (microphone === "muted") return "muted";
  if (microphone !== "open" || voice?.state === "microphone") return "silent";
  const verdict = voice?.state;
  return verdict === "heard" || verdict === "line" || verdict === "loudspeaker" ? verdict : "starting";
}

const GOLD: Readonly<Record<Turn, AfarGold>> = {
  called: "speak", starting: "finish", heard: "finish", muted: "unmute", silent: "devices", line: "finish", loudspeaker: "finish",
};

function inTurn(facts: Facts, is: Turn): Omit<AfarState, "tool"> {
  const holds = facts.speech !== undefined && facts.role === "person";
  const gold = is === "silent" && facts.spare !== undefined ? "spare" : GOLD[is];
  const bold: Phrase = [is === "called" && facts.speech === undefined ? "tablet.afar.may_open" : `tablet.afar.is_${is}`];
  const told = { bold, small: turnHints(facts, is), keys: facts.standing.keys.filter((key) => key === "microphone_close") };
  if (gold === "finish" && !holds) return { is, told: { ...told, ...owed(facts.standing) } };
  return { is, told, gold, ...(holds && is === "called" ? { key: "postpone" as const } : {}) };
}

function turnHints({ speech, voice }: Facts, is: Turn): readonly Phrase[] {
  const runs = speech?.ends_at !== undefined;
  const clock: readonly Phrase[] = speech ? [[runs ? "tablet.afar.clock_runs" : "tablet.afar.clock_stands"]] : [];
  if (is === "called") return [["tablet.afar.still_closed"]];
  if (is === "heard" && runs) return [["tablet.afar.may_cough"]];
  const dated = voice !== undefined && isUnheard({ is }) && voice.state === (is === "silent" ? "microphone" : is);
  return dated ? [["tablet.afar.since", { time: moment(voice.since / 1000) }], ...clock] : clock;
}

function quietOf(facts: Facts): Quiet {
  const over = facts.moment === "closed" || facts.moment === "session_closed";
  if (over) return "paused";
  if (!facts.inside) return "outside";
  if (!facts.admitted) return "waiting";
  if (facts.blocked) return "blocked";
  if (facts.moment !== "open") return "paused";
  if (facts.speech !== undefined && !facts.mayBeHeard) return "cut";
  if (facts.handsDue) return "hands";
  if (!facts.receiving) return "connecting";
  if (facts.next !== undefined && facts.microphone !== "missing") return facts.ready ? "ready" : "next";
  return facts.weak ? "weak" : "listening";
}

/** The microphone starts only a clock that the hub has stopped; one held by a break or by the desk waits for the desk. */
export function calledHint({ ends_at, auto_paused }: SpeechShape): TabletKey {
  return ends_at === undefined && !auto_paused ? "tablet.afar.called_hint_held" : "tablet.afar.called_hint";
}

export function offersJoining({ moment }: Facts): boolean {
  return moment !== "session_closed";
}

/** What a tablet says before it has joined, if its gold key leads in. At home it has no other way to hear the hall. */
export function unjoined(facts: Facts, { atHome, asked }: { atHome: boolean; asked: boolean }): Standing | undefined {
  const { standing, moment } = facts;
  if (!offersJoining(facts)) return undefined;
  if (facts.speech !== undefined) return afarState(facts).told;
  if (asked && standing.gold === undefined) return standing;
  const { gold, keys } = standing;
  if (!atHome || moment !== "open" || owed(standing).gold !== undefined) return undefined;
  return { bold: ["tablet.afar.is_outside"], small: [["tablet.afar.join_to_hear"]], keys: gold ? [gold] : keys.slice(0, 1) };
}

/** Checking in and getting ready to vote are due wherever one stands. */
function owed({ gold }: Standing): { gold?: KeyName } {
  return gold === "check_in" || gold === "ready" ? { gold } : {};
}

function inQuiet(facts: Facts, is: Quiet): Omit<AfarState, "tool"> {
  const standing = offered(facts);
  if (is === "paused") {
    const rests = facts.moment === "break" && facts.role !== "watcher";
    return { is, told: rests ? { ...standing, bold: ["tablet.afar.self_resting"], small: [["tablet.afar.resumes"]] } : standing };
  }
  const soundless = facts.soundless && (is === "listening" || is === "weak");
  const bold: Phrase = [soundless ? "tablet.afar.no_sound" : `tablet.afar.is_${is}`];
  if (is === "listening" || is === "weak" || is === "connecting") {
    const urgent = owed(standing).gold !== undefined || facts.speech !== undefined;
    return { is, told: urgent ? standing : { ...standing, bold, small: [...standing.small.slice(0, 1), standing.bold] } };
  }
  const told: Standing = { bold, small: is === "waiting" && facts.role === "watcher" ? [] : [[`tablet.afar.hint_${is}`]], keys: [] };
  switch (is) {
    case "outside": return { is, told, gold: "join" };
    case "blocked": return { is, told, gold: "play" };
    case "next": return { is, told, gold: "room_ready" };
    case "ready": return { is, told, key: "not_ready" };
    default: return { is, told: { ...told, ...owed(standing) } };
  }
}

/** One key beside the gold one, the others being in the menu; nobody without a microphone is urged to speak. */
function offered({ standing, microphone, role }: Facts): Standing {
  const { bold, small, gold, keys } = standing;
  const due = microphone === "missing" && role === "person" ? owed(standing) : gold && { gold };
  const beside = keys.filter((key) => key !== "microphone_open" && (key !== "write" || due?.gold === undefined));
  return { bold, small, keys: beside.slice(0, 1), ...due };
}
