/** Which caption the wall shows: only of the speech it has on the floor, and only while it is new. */

import { type ReadonlySignal, computed, effect, signal } from "@preact/signals";
import type { Caption } from "../../hub/client/protocol.ts";

const FADE_MS = 15_000;

export function createCaption(
  heard: ReadonlySignal<Caption | undefined>, speech: ReadonlySignal<string | undefined>,
): ReadonlySignal<Caption | undefined> {
  const old = signal<Caption | undefined>(undefined);
  effect(() => {
    const caption = heard.value;
    const timer = setTimeout(() => { old.value = caption; }, FADE_MS);
    return () => clearTimeout(timer);
  });
  // Old words leave their band empty, so that the scene does not change its size at every pause.
  return computed(() => {
    const caption = heard.value;
    if (!caption?.text || caption.speech !== speech.value) return undefined;
    return caption === old.value ? { ...caption, text: "" } : caption;
  });
}
