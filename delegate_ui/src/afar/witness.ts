/** Moments that no part of the meeting tells. A page that was not there at the time names none. */

import { type ReadonlySignal, effect, signal } from "@preact/signals";
import { speechLeft } from "../../../hub/client/figures.ts";
import type { Sparing } from "../../../hub/client/media/sparing.ts";
import type { Facts } from "./state.ts";

/** In milliseconds. */
export interface Cut { readonly at: number; readonly spoken: number; readonly allowed: number }

/** Kept until one is heard again or the speech ends. */
export function witnessCut(facts: ReadonlySignal<Facts>, now: ReadonlySignal<number>): ReadonlySignal<Cut | undefined> {
  const cut = signal<Cut | undefined>(undefined);
  let heardIn: string | undefined;
  facts.subscribe(({ speech, mayBeHeard, moment }) => {
    if (mayBeHeard || speech === undefined || moment !== "open") cut.value = undefined;
    else if (speech.id === heardIn) {
      const allowed = speech.allowed / 1000;
      cut.value = { at: now.peek() / 1000, allowed, spoken: allowed - speechLeft(speech, now.peek()) };
    }
    heardIn = mayBeHeard ? speech?.id : undefined;
  });
  return cut;
}

export function witnessSparing({ level, byHand }: Pick<Sparing, "level" | "byHand">, now: ReadonlySignal<number>): ReadonlySignal<readonly number[]> {
  const steps = signal<readonly number[]>([]);
  effect(() => { steps.value = Array.from({ length: byHand.value ? 0 : level.value }, (_, step) => steps.peek()[step] ?? now.peek()); });
  return steps;
}
