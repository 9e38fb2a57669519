/** My speech of this session is a note: as private, and on each of my devices. */

import { type ReadonlySignal, type Signal, computed, signal } from "@preact/signals";
import { MOST, type Own } from "./note.ts";
import type { Notebook } from "./notebook.ts";

export interface Speech {
  readonly text: ReadonlySignal<string>;
  /** The text while it is too long to save. */
  readonly unsaved: Signal<string | undefined>;
  write(text: string): void;
}

const BETWEEN = "\n\n* * *\n\n";

/** What two devices wrote at once is shown one below the other, and becomes one text with the next edit. */
export function createSpeech(book: ReadonlySignal<Notebook | undefined>, session: () => number | undefined): Speech {
  const id = computed(() => `speech-${session() ?? 0}`);
  const joined = (parts: readonly Own[]): string => parts.map(({ note }) => note.text ?? "").join(BETWEEN);
  const parts = computed(() => {
    const all = [...(book.value?.all.value.values() ?? [])].filter((own) => own.id.split("~")[0] === id.value).sort((a, b) => a.id.length - b.id.length);
    return joined(all).length > MOST.speech ? all.slice(0, 1) : all;
  });
  const unsaved = signal<string | undefined>(undefined);
  book.subscribe(() => { unsaved.value = undefined; });
  return {
    unsaved,
    text: computed(() => joined(parts.value)),
    write(text) {
      const copies = parts.peek().filter((own) => own.id !== id.peek());
      book.peek()?.put({ id: id.peek(), version: 0, document: 0 }, text === "" ? null : { kind: "speech", page: 1, y: 0, text });
      for (const copy of copies) book.peek()?.put(copy, null);
    },
  };
}
