/** Where a person's notes lie on this device. */

import { sealedStorage } from "../offline/note-storage.ts";

/**
 * `outbox` holds what the hub has not confirmed. It must outlast a reload and the end of a sign-in, and open again when
 * the same person signs in. `copy` holds what the hub has, for reading while it is off, and may be dropped at any time.
 */
export type Tray = "outbox" | "copy";

/** Nothing put for one person is ever loaded for another. A call that fails rejects; calls take effect in their order. */
export interface NoteStorage {
  load(person: string, tray: Tray): Promise<ReadonlyMap<string, string>>;
  /** Without a value the key is forgotten. */
  put(person: string, tray: Tray, key: string, value: string | undefined): Promise<void>;
}

/** Unencrypted, so it keeps no copy, and an entry of the outbox only until the hub has it. */
export function plainStorage(open: () => Storage = () => localStorage): NoteStorage {
  const prefix = (person: string): string => `nghitruong.notes.${encodeURIComponent(person)}/`;
  return {
    async load(person, tray) {
      const kept = open();
      const names = tray === "outbox" ? Array.from({ length: kept.length }, (_, index) => kept.key(index) ?? "") : [];
      const own = names.filter((name) => name.startsWith(prefix(person)));
      return new Map(own.map((name) => [name.slice(prefix(person).length), kept.getItem(name) ?? ""]));
    },
    async put(person, tray, key, value) {
      if (tray !== "outbox") return;
      if (value === undefined) open().removeItem(prefix(person) + key);
      else open().setItem(prefix(person) + key, value);
    },
  };
}

/** Notes follow the reader's `shelf`: its `person` says whose they are, and only its documents' notes are shown or copied. */
export function createStorage(): NoteStorage {
  return sealedStorage(plainStorage());
}
