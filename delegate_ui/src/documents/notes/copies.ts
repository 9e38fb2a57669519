/** Confirmed notes on the device, for reading while the hub is off. */

import type { Pile, Piles } from "./exchange.ts";
import { parsed } from "./outbox.ts";
import type { NoteStorage } from "./storage.ts";

export interface Copies {
  load(): Promise<Piles>;
  /** Keeps exactly these. */
  keep(piles: Piles): void;
}

export function createCopies(person: string, storage: NoteStorage): Copies {
  const kept = new Map<number, Pile | undefined>();
  const put = (version: number, pile: Pile | undefined): void => {
    if (pile) kept.set(version, pile);
    else kept.delete(version);
    // What could not be written is tried again next time.
    storage.put(person, "copy", String(version), pile && JSON.stringify(pile)).catch(() => kept.set(version, undefined));
  };
  return {
    async load() {
      const found = [...(await storage.load(person, "copy"))].map(([version, text]) => [Number(version), parsed(text)] as const);
      const piles = new Map(found.filter(([, pile]) => Array.isArray(pile?.held))) as unknown as Piles;
      for (const [version] of found) if (!kept.has(version)) kept.set(version, piles.get(version));
      return piles;
    },
    keep(piles) {
      for (const version of new Set([...kept.keys(), ...piles.keys()])) {
        if (!piles.has(version) || kept.get(version) !== piles.get(version)) put(version, piles.get(version));
      }
    },
  };
}
