/** A form that is being filled in: kept on this device until it is sent or thrown away, whatever else happens. */

import { type Signal, signal } from "@preact/signals";
import { isObject } from "../../hub/client/merge.ts";
import { draftMemory } from "../../hub/client/owner/drafts.ts";
import type { Memory } from "../../hub/client/storage.ts";
import { DraftSlot } from "./draft-slot.ts";

/** Every field is a text; what can't be read is as if it weren't there. */
export type Fields<T> = { readonly [K in keyof T]: string };

export interface Kept<T> {
  readonly draft: Signal<T>;
  /** Whose form it is is known once the hub has said so. */
  belongTo(owner: string): void;
  change(changes: Partial<T>): void;
  drop(): void;
  isSaved(): boolean;
}

export function readKept<T extends Fields<T>>(kept: string | null, empty: T): T {
  if (kept === null) return empty;
  try {
    const read: unknown = JSON.parse(kept);
    if (!isObject(read)) return empty;
    const known = Object.entries(read).filter(([name, value]) => name in empty && typeof value === "string");
    return { ...empty, ...Object.fromEntries(known) };
  } catch {
    return empty;
  }
}

/** `some` says whether there is anything in it worth keeping. */
export function createKept<T extends Fields<T>>(name: string, empty: T, some: (draft: T) => boolean, memory: Memory = draftMemory): Kept<T> {
  const draft = signal(empty);
  const slot = new DraftSlot(name, memory);
  const set = (next: T): void => {
    draft.value = next;
    slot.write(some(next) ? JSON.stringify(next) : undefined);
  };
  return {
    draft,
    belongTo: (owner) => slot.belongTo(owner, (kept) => {
      draft.value = readKept(kept, empty);
    }),
    change: (changes) => set({ ...draft.peek(), ...changes }),
    drop: () => set(empty),
    isSaved: () => slot.isSaved(),
  };
}
