/** Whether this display may play and does; the hub is told, so that nobody speaks to a hall that hears nothing. */

import { type ReadonlySignal, computed, effect, signal } from "@preact/signals";
import { blocked, onTouch, playSoon } from "../../hub/client/media/playback.ts";
import type { MediaWire } from "../../hub/client/media/wire.ts";
import type { Playback } from "../../hub/client/protocol.ts";
import type { Cameras } from "./cameras.tsx";
import { chime } from "./chime.ts";
import { Ear } from "./ear.ts";
import { Reporter, playbackState } from "./sound.ts";

const LOOK_MS = 250;
const DEVICES_MS = 2_000;

export interface Loudspeaker {
  readonly state: ReadonlySignal<Playback["state"]>;
  /** The browser refused this page until a touch, and may again after a reload. */
  readonly needsTouch: boolean;
}

export function createLoudspeaker(wire: MediaWire, cameras: Cameras): Loudspeaker {
  // Voices can't tell in advance: play() on a stream without data stays pending. A rest can.
  const rest = chime([0]);
  const allowed = signal(rest());
  const ear = new Ear();
  onTouch(() => {
    allowed.value ||= rest();
    if (cameras.offered.value) ear.wake();
  });
  const device = watchOutput(cameras.offered);
  const state = computed(() => playbackState({ allowed: allowed.value && !blocked.value, device: device.value, connected: cameras.connected.value }));
  const reporter = new Reporter(wire.say);
  wire.onOpened(() => reporter.forget());
  whileOffered(cameras.offered, LOOK_MS, () => {
    const sounding = state.peek() === "plays" ? listen(ear, wire, cameras.players()) : [];
    reporter.report({ say: "playback", state: state.peek(), sounding, moving: cameras.moving.peek() }, performance.now());
  });
  return { state, needsTouch: !allowed.peek() };
}

function listen(ear: Ear, wire: MediaWire, players: readonly HTMLAudioElement[]): readonly string[] {
  ear.wake();
  // A keyboard's pause key, or the system, may have stopped one.
  for (const player of players) if (player.paused && player.srcObject !== null) playSoon(player);
  const { stage = [], voices = [] } = wire.slots.peek() ?? {};
  return ear.sounding(players, [...stage, ...voices]);
}

/** Only Chromium lists loudspeakers to a page that has no microphone; elsewhere an empty list proves nothing. */
function watchOutput(offered: ReadonlySignal<boolean>): ReadonlySignal<boolean> {
  const there = signal(true);
  if (!("userAgentData" in navigator)) return there;
  whileOffered(offered, DEVICES_MS, () => {
    navigator.mediaDevices.enumerateDevices().then((all) => { there.value = all.some(({ kind }) => kind === "audiooutput"); }, () => undefined);
  });
  return there;
}

function whileOffered(offered: ReadonlySignal<boolean>, everyMs: number, look: () => void): void {
  effect(() => {
    if (!offered.value) return undefined;
    const first = setTimeout(look);
    const timer = setInterval(look, everyMs);
    return () => { clearTimeout(first); clearInterval(timer); };
  });
}
