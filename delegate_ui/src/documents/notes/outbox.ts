/** One person's edits that the hub has not confirmed. Each is put into the device's storage at once. */

import { type ReadonlySignal, computed, signal } from "@preact/signals";
import { newId } from "../../../../hub/client/ids.ts";
import { isObject } from "../../../../hub/client/merge.ts";
import { type Address, type Edit, type Note } from "./note.ts";
import type { NoteStorage } from "./storage.ts";

export interface Waiting extends Edit {
  /** Edits are shown and sent in this order, also after a reload. */
  readonly order: number;
}

export interface Outbox {
  readonly waiting: ReadonlySignal<readonly Waiting[]>;
  /** Some edit is in memory only. */
  readonly unkept: ReadonlySignal<boolean>;
  /** `base` is the stamp of what the person saw. */
  add(at: Address, note: Note | null, base: string): void;
  /** An edit that has been continued meanwhile stays. */
  settle(sent: Waiting): void;
  /** Brings back what earlier loads of the page have left. */
  restore(): Promise<void>;
}

/** With the step in it, another tab that has sent an earlier one can't remove a later. */
const nameOf = ({ version, id, writer, step }: Edit): string => `${version}.${id}.${writer}.${step}`;

export function parsed(kept: string): Readonly<Record<string, unknown>> | undefined {
  try {
    const value: unknown = JSON.parse(kept);
    return isObject(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

/** An earlier step of a note stays until a later one is written or confirmed. */
function onDevice(person: string, storage: NoteStorage): { keep(edit: Edit): Promise<void>; forget(edit: Edit): void } {
  const written = new Set<Edit>();
  const remove = (edit: Edit): void => {
    written.delete(edit);
    storage.put(person, "outbox", nameOf(edit), undefined).catch(() => undefined);
  };
  const removeBefore = ({ id, version, writer, step }: Edit): void => {
    for (const one of written) if (one.id === id && one.version === version && one.writer === writer && one.step < step) remove(one);
  };
  return {
    async keep(edit) {
      written.add(edit);
      await storage.put(person, "outbox", nameOf(edit), JSON.stringify(edit));
      removeBefore(edit);
    },
    forget(edit) {
      removeBefore(edit);
      remove(edit);
    },
  };
}

export function createOutbox(person: string, storage: NoteStorage): Outbox {
  const writer = newId().slice(0, 12);
  const waiting = signal<readonly Waiting[]>([]);
  const failed = signal<ReadonlySet<Waiting>>(new Set());
  let step = 0;
  const { keep, forget } = onDevice(person, storage);
  const fail = (edit: Waiting): void => { failed.value = new Set([edit, ...waiting.peek().filter((one) => failed.peek().has(one))]); };
  return {
    waiting,
    unkept: computed(() => waiting.value.some((edit) => failed.value.has(edit))),
    add({ id, version, document }, note, base) {
      const all = waiting.peek();
      const earlier = all.find((edit) => edit.writer === writer && edit.id === id && edit.version === version);
      const order = Math.max(Date.now(), (all.at(-1)?.order ?? 0) + 1);
      const edit = { id, version, document, writer, step: ++step, base: earlier?.base ?? base, note, order };
      waiting.value = [...all.filter((one) => one !== earlier), edit];
      keep(edit).catch(() => fail(edit));
    },
    settle(sent) {
      waiting.value = waiting.peek().filter((edit) => edit !== sent);
      forget(sent);
    },
    async restore() {
      const kept = [...(await storage.load(person, "outbox")).values()].map(parsed);
      const left = kept.filter((edit) => typeof edit?.order === "number" && edit.writer !== writer) as unknown as Waiting[];
      waiting.value = [...left.sort((one, other) => one.order - other.order), ...waiting.peek()];
    },
  };
}
