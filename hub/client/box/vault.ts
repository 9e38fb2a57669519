/** Secrets that must outlive a reload and a flat battery. A device that cannot keep them must not act as if it did. */

import type { Memory } from "../storage.ts";

/** The browser's storage is full or switched off. */
export class Forgetful extends Error {}

/** Every use reads the storage anew, because another tab may have written to it. */
export class Vault<T> {
  readonly #memory: Memory;
  readonly #key: string;

  constructor(memory: Memory, key: string) {
    this.#memory = memory;
    this.#key = `nghitruong.box.${key}`;
  }

  read(): T | undefined {
    try {
      return (JSON.parse(this.#memory.get(this.#key) ?? "null") as T | null) ?? undefined;
    } catch {
      return undefined;
    }
  }

  write(value: T | undefined): void {
    const text = value === undefined ? undefined : JSON.stringify(value);
    this.#memory.set(this.#key, text);
    if ((this.#memory.get(this.#key) ?? undefined) !== text) throw new Forgetful();
  }
}
