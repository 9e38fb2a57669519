/** The suggestions that this desk has passed over. */

import { type ReadonlySignal, computed, effect, signal } from "@preact/signals";

export interface Passed {
  readonly steps: ReadonlySignal<ReadonlySet<string>>;
  add(step: string): void;
}

/** What was passed over under an item is offered again when the sitting returns to it: it has come back for that. */
export function createPassed(underWay: ReadonlySignal<string | undefined>): Passed {
  const under = signal<ReadonlyMap<string, string | undefined>>(new Map());
  effect(() => {
    const begun = underWay.value;
    if (begun !== undefined) under.value = new Map([...under.peek()].filter(([, item]) => item !== begun));
  });
  return {
    steps: computed(() => new Set(under.value.keys())),
    add(step) {
      under.value = new Map([...under.peek(), [step, underWay.peek()]]);
    },
  };
}
