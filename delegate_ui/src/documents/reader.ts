/**
 * The reader's state, as `tablet.reader`. It knows no socket: sitting.ts tells it what the meeting does.
 *
 * Drive it with `show`; observe `place` and `version`. `onHand` hears what the person does, never what `show` does.
 * `plug` adds to the screen (plugin.ts). Without a live socket: `createReader(source)`, set `items`, call `refresh`,
 * and draw `ShelfList` or, while `place` is set, `ReaderView`.
 */

import { type ReadonlySignal, type Signal, batch, computed, signal } from "@preact/signals";
import { Gone, type Shelf, type ShelvedDocument, type Source, type Version } from "../../../hub/client/documents/shelf.ts";
import type { Plugin, Spot } from "./plugin.ts";
import { type RecentSource, keepingRecent } from "./recent.ts";

export interface Place extends Spot {
  readonly version: number;
}

export type Hand = "open" | "turn" | "scroll" | "zoom" | "close";

export interface Item {
  readonly id: string;
  readonly number: number;
  readonly title: string;
}

export interface Reader {
  readonly source: RecentSource;
  /** What may be read just now; undefined until the first answer. */
  readonly shelf: ReadonlySignal<Shelf | undefined>;
  /** The agenda, in its order. */
  readonly items: Signal<readonly Item[]>;
  /** Undefined while the reader is closed. It follows the scrolling. */
  readonly place: ReadonlySignal<Place | undefined>;
  /** The open version once it has come, and its document on the shelf. */
  readonly version: ReadonlySignal<Version | undefined>;
  readonly document: ReadonlySignal<ShelvedDocument | undefined>;
  /** 1 is the width of the screen. */
  readonly zoom: Signal<number>;
  /** The side panel: "contents", a plugin's, or none. */
  readonly panel: Signal<string | undefined>;
  /** A vote lies over the reader: a stroke in progress must end. */
  readonly covered: Signal<boolean>;
  readonly plugins: ReadonlySignal<readonly Plugin[]>;
  plug(plugin: Plugin): void;
  /** Asks for the shelf again. */
  refresh(): Promise<void>;
  /** Goes somewhere on another's behalf; opens the reader if need be. */
  show(version: number, page: number, y?: number): void;
  /** The person opens a version: at a page, else where a plugin resumes it. */
  open(version: number, page?: number, y?: number): void;
  /** The person goes to a page of the open version. */
  turn(page: number, y?: number): void;
  zoomTo(zoom: number): void;
  close(): void;
  /** Returns what ends the listening. */
  onHand(listener: (did: Hand) => void): () => void;
}

export function createReader(from: Source): Reader {
  const source = keepingRecent(from);
  const shelf = signal<Shelf | undefined>(undefined);
  const place = signal<Place | undefined>(undefined);
  const loaded = signal<Version | undefined>(undefined);
  const plugins = signal<readonly Plugin[]>([]);
  const zoom = signal(1);
  const listeners = new Set<(did: Hand) => void>();
  const id = computed(() => place.value?.version);
  const byHand = (did: Hand, act: () => void): void => batch(() => {
    for (const listener of listeners) listener(did);
    act();
  });
  const show = (version: number, page: number, y = 0): void => {
    if (version !== id.peek()) source.version(version).then((found) => { loaded.value = found; }, (error) => { if (error instanceof Gone) place.value = undefined; });
    place.value = { version, page, y };
  };
  return {
    source, shelf, place, plugins, zoom, show,
    items: signal([]),
    panel: signal(undefined),
    covered: signal(false),
    version: computed(() => (loaded.value?.id === id.value ? loaded.value : undefined)),
    document: computed(() => shelf.value?.documents.find(({ versions }) => versions.some((version) => version.id === id.value))),
    plug: (plugin) => { plugins.value = [...plugins.peek(), plugin]; },
    refresh: () => source.shelf().then((found) => { shelf.value = found; }, () => undefined),
    open: (version, page, y) => byHand("open", () => {
      const spot = page === undefined ? plugins.peek().map((plugin) => plugin.resume?.(version)).find(Boolean) : { page, y };
      show(version, spot?.page ?? 1, spot?.y);
    }),
    turn: (page, y) => byHand("turn", () => show(id.peek() ?? 0, page, y)),
    zoomTo: (to) => byHand("zoom", () => { zoom.value = to; }),
    close: () => byHand("close", () => { place.value = undefined; }),
    onHand(listener) {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
  };
}
