/** Keeps the live screens' drafts, with a list by owner, so that signing out can warn of them and delete them. */

import { lasting, lastingKeys, type Memory } from "../memory.ts";
import { owner } from "./tag.ts";

const LISTED = `nghitruong.drafted.${owner}.`;

function list(key: string, isKept: boolean): void {
  if (owner !== "") lasting.set(LISTED + key, isKept ? location.pathname + location.search : undefined);
}

/** A key must name its person, since all people share the storage. */
export const draftMemory: Memory = {
  get(key) {
    const value = lasting.get(key);
    list(key, value !== null); // earlier releases kept no list
    return value;
  },
  set(key, value) {
    lasting.set(key, value);
    list(key, value !== undefined);
  },
};

/** Returns the page of each of the owner's drafts. */
export function draftPages(): string[] {
  return lastingKeys(LISTED).map((entry) => lasting.get(entry) ?? "/");
}

export function deleteDrafts(): void {
  for (const entry of lastingKeys(LISTED)) draftMemory.set(entry.slice(LISTED.length), undefined);
}
