/** What this screen remembers by itself: settings until they are changed, and what a reload must not lose. */

import { type Signal, effect, signal } from "@preact/signals";
import { lasting } from "./memory.ts";

export { type Memory, lasting, passing } from "./memory.ts";

/** A setting with a few values, remembered on this screen; anything else that is found there counts as the first. */
export function setting<T extends string>(key: string, values: readonly [T, ...T[]], memory = lasting): Signal<T> {
  const found = memory.get(key);
  const chosen = signal<T>(values.find((value) => value === found) ?? values[0]);
  let first = true;
  effect(() => {
    const value = chosen.value;
    if (!first) memory.set(key, value);
    first = false;
  });
  return chosen;
}
