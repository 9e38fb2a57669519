/** The place of one draft in the device's storage, which may be full, switched off, or changed by another tab. */

import type { Memory } from "../../hub/client/storage.ts";

export class DraftSlot {
  readonly #name: string;
  readonly #memory: Memory;
  #key: string | undefined;
  #wanted: string | undefined;

  constructor(name: string, memory: Memory) {
    this.#name = name;
    this.#memory = memory;
  }

  /** Turns to this owner's draft and passes it to `take`, unless the slot is theirs already. */
  belongTo(owner: string, take: (kept: string | null) => void): void {
    const key = `nghitruong.${this.#name}.${owner}`;
    if (key === this.#key) return;
    const kept = this.#memory.get(key);
    this.#key = key;
    this.#wanted = kept ?? undefined;
    take(kept);
  }

  /** Stores the draft, or deletes it if there is no value. */
  write(value: string | undefined): void {
    this.#wanted = value;
    if (this.#key !== undefined) this.#memory.set(this.#key, value);
  }

  /** Says whether a reload would bring back all that was written. */
  isSaved(): boolean {
    return this.#wanted === undefined || (this.#key !== undefined && this.#memory.get(this.#key) === this.#wanted);
  }
}
