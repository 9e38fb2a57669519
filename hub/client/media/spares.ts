/** What the other microphones of this machine hear. They are open only while somebody compares, and nothing of them is sent. */

import { type ReadonlySignal, computed, effect, signal } from "@preact/signals";
import { type Choice, SYSTEM, openTrack, permissionFor } from "./device-list.ts";
import type { Input } from "./input.ts";
import { Level } from "./level.ts";

const MOST = 6;

export interface Spares {
  /** By device. */
  readonly levels: ReadonlySignal<ReadonlyMap<string, Level>>;
  readonly hearing: ReadonlySignal<Choice | undefined>;
  /** Listens to them until what it returns is called. */
  compare(): () => void;
}

export function createSpares(microphone: Input, wishes: () => MediaTrackConstraints): Spares {
  const askers = signal(0);
  const asked = computed(() => askers.value > 0);
  const levels = signal<ReadonlyMap<string, Level>>(new Map());
  effect(() => {
    const current = microphone.current.value;
    const others = asked.value && current ? microphone.choices.value.filter(({ id }) => id !== current.id && id !== SYSTEM) : [];
    levels.value = new Map(others.slice(0, MOST).map(({ id }) => [id, new Level()]));
    const stops = [...levels.peek()].map(([id, level]) => probe({ ...wishes(), deviceId: { exact: id } }, level));
    return () => { for (const stop of stops) stop(); };
  });
  return {
    levels,
    hearing: computed(() => microphone.choices.value.find(({ id }) => levels.value.get(id)?.hears.value)),
    compare() {
      askers.value = askers.peek() + 1;
      return () => { askers.value = askers.peek() - 1; };
    },
  };
}

/** On phones and in Safari a second microphone silences the first; without a standing permission each would ask. */
async function opensSeveral(): Promise<boolean> {
  return !/Android|iPhone|iPad|Version\/.*Safari/.test(navigator.userAgent) && (await permissionFor("microphone"))?.state === "granted";
}

function probe(wishes: MediaTrackConstraints, level: Level): () => void {
  const opened = opensSeveral().then(async (may) => {
    const track = may ? await openTrack("microphone", wishes).catch(() => undefined) : undefined;
    return track && { track, stop: level.follow(track) };
  });
  return () => void opened.then((open) => {
    open?.stop();
    open?.track.stop();
  });
}
