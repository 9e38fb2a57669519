/** The notes of whoever the shelf belongs to. They need no live socket: `plugNotes(reader)` of plugin.tsx adds them to any reader. */

import { type ReadonlySignal, type Signal, computed, signal, untracked } from "@preact/signals";
import type { Shelf } from "../../../../hub/client/documents/shelf.ts";
import { sessionOver } from "../offline/lease.ts";
import { mayKeep } from "../offline/plan.ts";
import type { Reader } from "../reader.ts";
import { send } from "./exchange.ts";
import { type Shown, showNotes } from "./moving.ts";
import { type Own, isMark } from "./note.ts";
import { Notebook } from "./notebook.ts";
import { Pad } from "./pad.ts";
import { type Speech, createSpeech } from "./speech.ts";
import type { NoteStorage } from "./storage.ts";

export interface Notes {
  readonly reader: Reader;
  readonly book: ReadonlySignal<Notebook | undefined>;
  readonly pad: ReadonlySignal<Pad | undefined>;
  /** Of the documents on the shelf and the open one, so a closed sitting withholds them at once. */
  readonly marks: ReadonlySignal<readonly Own[]>;
  /** Those of the open document. */
  readonly shown: ReadonlySignal<readonly Shown[]>;
  readonly speech: Speech;
  readonly exporting: Signal<"making" | "failed" | undefined>;
}

export const PANEL = "notes";
/** With every second shelf or so. */
const POLL_MS = 25_000;
/** A whole hall comes back at the same moment. */
const SPREAD_MS = 1000;

function mayCopy(shelf: Shelf | undefined, document: number): boolean {
  return document === 0 || shelf?.documents.some((one) => one.id === document && mayKeep(one, sessionOver.value)) === true;
}

/** A new notebook for each person; the one before is closed with its outbox unsent. */
function followPerson(reader: Reader, storage: NoteStorage): ReadonlySignal<Notebook | undefined> {
  const book = signal<Notebook | undefined>(undefined);
  computed(() => reader.shelf.value?.person).subscribe((person) => {
    book.peek()?.close();
    book.value = !person ? undefined : new Notebook(person, {
      storage,
      scope: () => ({ session: reader.shelf.peek()?.session ?? 0, document: reader.version.peek()?.document.id ?? 0 }),
      mayCopy: (document) => mayCopy(reader.shelf.value, document),
      send: (exchange) => send(exchange, reader.shelf.peek()?.token ?? ""),
    });
  });
  return book;
}

/** When the person opens something, when the link or what may be read has changed, and now and then with the shelf. */
function keepInSync(reader: Reader, book: ReadonlySignal<Notebook | undefined>): void {
  const elsewhere = computed(() => (reader.document.value ? undefined : reader.version.value?.id));
  const scope = computed(() => [reader.online.value, reader.shelf.value?.session, reader.shelf.value?.onPaper, elsewhere.value].join());
  let last = 0;
  const soon = (): void => {
    last = performance.now();
    book.peek()?.syncIn(Math.random() * SPREAD_MS);
  };
  book.subscribe((own) => void own?.sync());
  scope.subscribe(soon);
  reader.panel.subscribe((panel) => panel === PANEL && soon());
  reader.onHand((did) => did === "open" && soon());
  reader.shelf.subscribe((shelf) => shelf?.documents.length && performance.now() - last > POLL_MS && soon());
}

export function createNotes(reader: Reader, storage: NoteStorage): Notes {
  const book = followPerson(reader, storage);
  keepInSync(reader, book);
  const marks = computed(() => {
    const allowed = new Set([...(reader.shelf.value?.documents ?? []), reader.version.value?.document].map((document) => document?.id));
    return [...(book.value?.all.value.values() ?? [])].filter((own) => isMark(own) && allowed.has(own.document));
  });
  const pad = computed(() => { const own = book.value; return own && untracked(() => new Pad(own)); });
  const speech = createSpeech(book, () => reader.shelf.value?.session);
  addEventListener("beforeunload", (event) => {
    if (book.peek()?.outbox.unkept.peek() || pad.peek()?.unsaved.peek().size || speech.unsaved.peek()) event.preventDefault();
  });
  return {
    reader, book, marks, pad, speech,
    shown: showNotes(reader.source, reader.version, marks, reader.shelf),
    exporting: signal(undefined),
  };
}
