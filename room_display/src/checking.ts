/** When the wall speaks of its own sound: the page that tests it, or a small mark. */

import { type ReadonlySignal, computed, effect, signal } from "@preact/signals";
import type { Picture } from "../../hub/client/scenes/picture.ts";
import { chime } from "./chime.ts";
import type { Loudspeaker } from "./loudspeaker.ts";
import { type Warning, inSitting, isIdle, warning } from "./sound.ts";

const NOTES = [523, 659, 784];
const SHOWN_MS = 20_000;
/** A way that is just being made or mended is nothing to tell a hall. */
const CONNECTING_MS = 5_000;

export function createWarning(picture: ReadonlySignal<Picture>, needed: ReadonlySignal<boolean>, { state }: Loudspeaker): ReadonlySignal<Warning> {
  const silent = lastingSilence(state);
  const asked = askedFor(picture, needed);
  return computed(() => warning(picture.value, { silent: needed.value && silent.value, asked: asked.value }));
}

function lastingSilence(state: Loudspeaker["state"]): ReadonlySignal<boolean> {
  const silent = signal(false);
  effect(() => {
    const now = state.value;
    const timer = setTimeout(() => { silent.value = now !== "plays"; }, now === "unconnected" ? CONNECTING_MS : 0);
    return () => clearTimeout(timer);
  });
  return silent;
}

/** Before a sitting any touch or key tests the sound; in one only Shift+K does, so that no chime interrupts a speech. */
function askedFor(picture: ReadonlySignal<Picture>, needed: ReadonlySignal<boolean>): ReadonlySignal<boolean> {
  const asked = signal(false);
  const ring = chime(NOTES);
  let timer: ReturnType<typeof setTimeout> | undefined;
  const close = (): void => { asked.value = false; };
  const test = (code: boolean): void => {
    const wanted = code || asked.peek() || (needed.peek() && isIdle(picture.peek()));
    if (warning(picture.peek(), { silent: false, asked: wanted }) !== "page") return;
    asked.value = true;
    ring();
    clearTimeout(timer);
    timer = setTimeout(close, SHOWN_MS);
  };
  addEventListener("click", () => test(false));
  addEventListener("keydown", (key) => (key.key === "Escape" ? close() : test(key.shiftKey && key.code === "KeyK")));
  computed(() => inSitting(picture.value)).subscribe(close);
  return asked;
}
