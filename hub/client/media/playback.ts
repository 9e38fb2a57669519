/** Whether this page's sound really plays: a browser refuses it until the page is touched, unless its policy allows it. */

import { type ReadonlySignal, computed, signal } from "@preact/signals";

const TOUCHES = ["click", "pointerup", "keydown"] as const;
const refused = signal<readonly HTMLMediaElement[]>([]);

/** Sound waits for a touch. */
export const blocked: ReadonlySignal<boolean> = computed(() => refused.value.length > 0);

/** Plays now, or at the next touch. */
export function playSoon(player: HTMLMediaElement): void {
  forget(player);
  player.play().catch((failure: unknown) => {
    // Anything else says that another source has taken this one's place.
    if (!(failure instanceof DOMException) || failure.name !== "NotAllowedError") return;
    refused.value = [...refused.peek(), player];
    onTouch(again);
  });
}

/** Calls back within every touch or key by which a browser may allow sound. */
export function onTouch(told: () => void): void {
  for (const touch of TOUCHES) addEventListener(touch, told, true);
}

export function forget(player: HTMLMediaElement): void {
  refused.value = refused.peek().filter((one) => one !== player);
}

function again(): void {
  for (const player of refused.peek()) playSoon(player);
}
