/** What the screen of somebody afar holds: the facts, their state, the view chosen, and what it has witnessed. */

import { type ReadonlySignal, type Signal, computed, effect, signal } from "@preact/signals";
import { deviceName } from "../../../hub/client/media/device-words.ts";
import { blocked } from "../../../hub/client/media/playback.ts";
import { openMicrophone } from "../acts.ts";
import { seenBy } from "../Edge.tsx";
import { operates } from "../joining.ts";
import { momentOf } from "../page.ts";
import { waitingIn } from "../../../hub/client/scenes/waiting.ts";
import { owesHands } from "../room-hands.ts";
import { type Standing, standing } from "../standing.ts";
import type { Tablet } from "../tablet.ts";
import { isOvertaken } from "../voting-face.ts";
import type { TabletKey } from "../words.ts";
import { watchDisplay } from "./display.ts";
import { watchMissingSound } from "./incoming-sound.ts";
import { ownParty, whereabouts } from "./places.ts";
import { type AfarState, type Facts, afarState } from "./state.ts";
import { type Cut, witnessCut, witnessSparing } from "./witness.ts";

export interface Afar {
  readonly tablet: Tablet;
  /** Whether this screen takes the place of the tablet's. */
  readonly shown: ReadonlySignal<boolean>;
  readonly facts: ReadonlySignal<Facts>;
  readonly state: ReadonlySignal<AfarState>;
  readonly layout: Signal<"speaker" | "gallery">;
  /** The desk's reminder, or why a press did nothing; until it is read or the state is another. */
  readonly note: Signal<TabletKey | undefined>;
  readonly cut: ReadonlySignal<Cut | undefined>;
  /** When each step of sparing a weak line was taken (µs). */
  readonly spared: ReadonlySignal<readonly number[]>;
}

export interface AfarProps { afar: Afar }

const UNKNOWN: Standing = { small: [], bold: ["tablet.connecting"], keys: [] };

export function createAfar(tablet: Tablet): Afar {
  const { live, joining } = tablet;
  const soundless = watchMissingSound(joining.receiver);
  const facts = computed(() => ({ ...meetingFacts(tablet), ...deviceFacts(tablet), soundless: soundless.value || tablet.live.media.audibility.value?.hall_silent === true }));
  const state = computed(() => afarState(facts.value));
  const is = computed(() => state.value.is);
  const afar: Afar = {
    tablet, facts, state,
    shown: computed(() => (joining.inside.value || operates(live)) && tablet.view.value.is !== "join"),
    layout: signal("speaker"),
    note: signal(undefined),
    cut: witnessCut(facts, live.now),
    spared: witnessSparing(joining.sparing, live.now),
  };
  is.subscribe(() => { afar.note.value = undefined; });
  effect(() => { if (live.media.reminded.value > 0) afar.note.value = "tablet.afar.reminded"; });
  effect(() => { document.documentElement.classList.toggle("from-afar", afar.shown.value); });
  // The microphone stood before somebody else.
  computed(() => facts.value.next).subscribe(() => { joining.ready.value = false; });
  effect(() => giveWayToSpeaker(afar));
  addEventListener("keydown", (event) => onShortcut(afar, event));
  watchDisplay();
  return afar;
}

/** A result has the picture's place only until somebody speaks again. */
function giveWayToSpeaker({ tablet, shown }: Afar): void {
  const vote = tablet.live.parts.vote.value;
  const speech = tablet.live.parts.floor.value?.speech;
  if (shown.value && vote && isOvertaken(vote, speech)) tablet.putAway.value = vote.id;
}

function meetingFacts(tablet: Tablet) {
  const { live } = tablet;
  const { own, floor, session, vote } = live.parts;
  const seen = seenBy(tablet);
  const role = operates(live) ? "operator" : own.value?.watches ? "watcher" : "person";
  const carries = (person: string): boolean => (role === "operator" ? whereabouts(live, person) === own.value?.room : person === own.value?.person);
  const speech = floor.value?.speech;
  const first = waitingIn(floor.value)[0]?.person;
  return {
    role,
    admitted: own.value?.admitted ?? role === "watcher",
    moment: session.value ? momentOf(session.value, seen?.sitting) : "none",
    standing: seen ? standing(seen) : UNKNOWN,
    speech: speech && carries(speech.person) ? speech : undefined,
    mayBeHeard: floor.value?.microphones.open.some(carries) === true,
    next: role === "operator" && first !== undefined && carries(first) ? first : undefined,
    handsDue: owesHands(own.value, vote.value),
  } as const;
}

function deviceFacts({ live, joining, fresh }: Tablet) {
  const { devices, receiver, sparing } = joining;
  const audibility = fresh.value ? live.media.audibility.value : undefined;
  return {
    inside: joining.inside.value && joining.sender.reason.value !== "replaced",
    microphone: joining.microphone.value,
    voice: audibility?.voices[ownParty(live)],
    spare: devices.spare.value && deviceName("microphone", devices.spare.value),
    receiving: fresh.value && receiver.state.value === "on",
    blocked: blocked.value,
    weak: sparing.level.value >= 2 && !sparing.byHand.value,
    ready: joining.ready.value,
  };
}

export function toggleMicrophone({ tablet, state, facts, note }: Afar): void {
  switch (state.peek().tool) {
    case "mute": return tablet.joining.mute();
    case "unmute": return facts.peek().mayBeHeard ? tablet.joining.speak() : openMicrophone(tablet);
    case "missing": note.value = "tablet.afar.cause_missing"; return;
    case "closed": note.value = "tablet.afar.opens_when_called";
  }
}

/** With a modifier, so that nobody who writes an opinion opens their microphone by a letter. */
function onShortcut(afar: Afar, event: KeyboardEvent): void {
  const meant = event.code === "KeyD" && (event.ctrlKey || event.metaKey) && !event.altKey && !event.shiftKey;
  if (!meant || !afar.shown.peek() || afar.facts.peek().role === "watcher") return;
  event.preventDefault();
  if (!event.repeat) toggleMicrophone(afar);
}
