/**
 * The reader's state; the tablet holds it as `reader`. It knows no socket: sitting.ts tells it what the meeting does.
 *
 * Drive it with `show`; observe `place` and `version`. `onHand` hears what the person does, never what `show` does.
 * `plug` adds to the screen (plugin.ts). Without a live socket: `createReader(source)`, set `items`, call `refresh`,
 * and draw `GoneNotice` and `ShelfList` or, while `busy`, `ReaderView`.
 */

import { type ReadonlySignal, type Signal, batch, computed, effect, signal, untracked } from "@preact/signals";
import { type DocumentFacts, Gone, type Shelf, type ShelvedDocument, type Source, type Version, type Withdrawal } from "../../../hub/client/documents/shelf.ts";
import { type Briefs, createBriefs } from "./brief/briefs.ts";
import type { Plugin, Spot } from "./plugin.ts";
import { type RecentSource, keepingRecent } from "./recent.ts";
import { type Shelving, createShelving, documentOf } from "./shelving.ts";

export interface Place extends Spot {
  readonly version: number;
}

/** A place in an act of the library: a section by its anchor or article, and how a paragraph of it begins. */
export interface ActPlace {
  readonly key: string;
  readonly anchor?: string;
  readonly article?: string;
  readonly paragraph?: string;
  /** The provision whose grounds are open at first. */
  readonly grounds?: string;
}

export type Hand = "open" | "turn" | "scroll" | "zoom" | "write" | "close";

export interface Item {
  readonly id: string;
  readonly number: number;
  readonly title: string;
}

/** Why the reader closed by itself. */
export type Loss = { readonly is: "on_paper" | "missing" } | ({ readonly is: "withdrawn"; readonly document: DocumentFacts | undefined } & Withdrawal);

interface Position {
  /** Undefined while the reader is closed. It follows the scrolling. */
  readonly place: ReadonlySignal<Place | undefined>;
  /** The page of `place`, for those whom scrolling does not concern. */
  readonly page: ReadonlySignal<number>;
  /** Counts the moves that the screen must follow. */
  readonly jumps: ReadonlySignal<number>;
  /** 1 is the width of the screen. */
  readonly zoom: Signal<number>;
  /** The limit of `zoom`, which is higher on a map. */
  readonly mostZoom: ReadonlySignal<number>;
  /** Goes somewhere on another's behalf; opens the reader if need be. */
  show(version: number, page: number, y?: number): void;
  /** The person opens a version: at a page, else where a plugin resumes it. */
  open(version: number, page?: number, y?: number): void;
  /** The person goes to a page of the open version. */
  turn(page: number, y?: number): void;
  scrolled(y: number): void;
  /** The person begins a note. */
  wrote(): void;
  zoomTo(zoom: number): void;
  close(): void;
  /** Returns what ends the listening. */
  onHand(listener: (did: Hand) => void): () => void;
}

export interface Reader extends Position, Shelving {
  readonly source: RecentSource;
  readonly briefs: Briefs;
  /** The agenda, in its order. */
  readonly items: Signal<readonly Item[]>;
  /** The open version once it has come, and its document on the shelf. */
  readonly version: ReadonlySignal<Version | undefined>;
  readonly document: ReadonlySignal<ShelvedDocument | undefined>;
  /** The open version has not come, and is asked for again with each shelf. */
  readonly failed: Signal<boolean>;
  readonly loss: Signal<Loss | undefined>;
  /** The side panel: "contents", "pages", a plugin's, or none. */
  readonly panel: Signal<string | undefined>;
  readonly searching: Signal<boolean>;
  /** The act that lies over the document or the search. */
  readonly act: Signal<ActPlace | undefined>;
  /** The version that goes to its first change once the changes have come. */
  readonly seeksChanges: Signal<number | undefined>;
  /** A document, an act or the search is open. */
  readonly busy: ReadonlySignal<boolean>;
  /** A vote lies over the reader: a stroke in progress must end. */
  readonly covered: Signal<boolean>;
  /** Whether the hub can be asked. */
  readonly online: Signal<boolean>;
  readonly plugins: ReadonlySignal<readonly Plugin[]>;
  plug(plugin: Plugin): void;
}

export const ZOOM = { least: 0.5, most: 4, perTile: 2.5 } as const;

export function createReader(from: Source): Reader {
  const source = keepingRecent(from);
  const shelving = createShelving(source);
  const plugins = signal<readonly Plugin[]>([]);
  const loaded = signal<Version | undefined>(undefined);
  const position = createPosition(plugins, loaded);
  const id = computed(() => position.place.value?.version);
  const searching = signal(false);
  const act = signal<ActPlace | undefined>(undefined);
  const covered = signal(false);
  const reader: Reader = {
    ...shelving, ...position, source, plugins, searching, act, covered,
    briefs: createBriefs(source, shelving, covered),
    items: signal([]), panel: signal(undefined), loss: signal(undefined), seeksChanges: signal(undefined),
    failed: signal(false), online: signal(false),
    version: computed(() => (loaded.value?.id === id.value ? loaded.value : undefined)),
    document: computed(() => documentOf(shelving.shelf.value, id.value)),
    busy: computed(() => searching.value || act.value !== undefined || id.value !== undefined),
    plug: (plugin) => { plugins.value = [...plugins.peek(), plugin]; },
  };
  reader.onHand((did) => { if (did !== "scroll") reader.seeksChanges.value = undefined; });
  reader.onHand((did) => { if (did === "open" || did === "close") act.value = undefined; });
  dropWhatIsGone(reader, id);
  effect(() => load(reader, id.value, loaded));
  effect(() => { if (reader.version.value && reader.document.value) reader.markOpened(reader.version.value.id); });
  return reader;
}

function createPosition(plugins: ReadonlySignal<readonly Plugin[]>, loaded: ReadonlySignal<Version | undefined>): Position {
  const asked = signal<Place | undefined>(undefined);
  const place = computed(() => asked.value && within(asked.value, loaded.value));
  const [jumps, zoom] = [signal(0), signal(1)];
  const mostZoom = computed(() => mostZoomAt(place.value, loaded.value));
  const listeners = new Set<(did: Hand) => void>();
  const byHand = (did: Hand, act: (at: Place | undefined) => void): void => batch(() => untracked(() => {
    for (const listener of listeners) listener(did);
    act(place.value);
  }));
  const show = (version: number, page: number, y = 0): void => batch(() => {
    const isOtherPage = asked.peek()?.version !== version || place.peek()?.page !== page;
    if (isOtherPage && zoom.peek() > ZOOM.most) zoom.value = 1; // a map's zoom would show an empty corner
    asked.value = { version, page, y };
    jumps.value = jumps.peek() + 1;
  });
  const resumed = (version: number): Spot => plugins.value.map((plugin) => plugin.resume?.(version)).find(Boolean) ?? { page: 1, y: 0 };
  return {
    place, jumps, zoom, mostZoom, show, page: computed(() => place.value?.page ?? 1),
    open: (version, page, y) => byHand("open", () => show(version, page ?? resumed(version).page, page === undefined ? resumed(version).y : y)),
    turn: (page, y) => byHand("turn", (at) => at && show(at.version, page, y)),
    wrote: () => byHand("write", () => undefined),
    scrolled: (y) => byHand("scroll", (at) => { asked.value = at && { ...at, y }; }),
    zoomTo: (to) => byHand("zoom", () => { zoom.value = Math.min(mostZoom.value, Math.max(ZOOM.least, to)); }),
    close: () => byHand("close", () => { asked.value = undefined; zoom.value = 1; }),
    onHand(listener) {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
  };
}

/** Both pages of a pair count, since they may lie side by side. */
function mostZoomAt(place: Place | undefined, version: Version | undefined): number {
  const pair = place && version?.id === place.version ? version.pages.filter(({ number }) => Math.ceil(number / 2) === Math.ceil(place.page / 2)) : [];
  return Math.max(ZOOM.most, ...pair.map(({ tiles }) => (tiles?.columns ?? 0) * ZOOM.perTile));
}

/** An address may name any page. */
function within(place: Place, version: Version | undefined): Place {
  const last = version?.id === place.version ? version.pages.length : Infinity;
  return { ...place, page: Math.max(1, Math.min(last, Math.trunc(place.page) || 1)) };
}

function lose(reader: Reader, loss: Loss): void {
  batch(() => {
    reader.close();
    reader.loss.value = loss;
  });
}

/** Runs again with every shelf: that retries a failure, and asks anew for a version of another session. */
function load(reader: Reader, id: number | undefined, loaded: Signal<Version | undefined>): (() => void) | undefined {
  void reader.shelf.value;
  reader.failed.value = false;
  if (id === undefined) return undefined;
  reader.loss.value = undefined;
  let wanted = true;
  reader.source.version(id).then(
    (version) => { if (wanted) loaded.value = version; },
    (error) => {
      const document = documentOf(reader.shelf.peek(), id);
      if (wanted && error instanceof Gone) lose(reader, error.withdrawal ? { is: "withdrawn", document, ...error.withdrawal } : { is: "missing" });
      else if (wanted) reader.failed.value = true;
    },
  );
  // The page is asked for at once, which saves a round trip, and its picture last, so that the reader is
  // drawn while that is under way. Whoever draws the page tells of a failure.
  if (loaded.peek()?.id !== id) void Promise.allSettled([reader.source.words(id, reader.page.peek()), reader.source.picture(id, reader.page.peek())]);
  return () => { wanted = false; };
}

function dropWhatIsGone(reader: Reader, id: ReadonlySignal<number | undefined>): void {
  let before: Shelf | undefined;
  effect(() => {
    const [shelf, open] = [reader.shelf.value, id.value];
    const was = documentOf(before, open);
    before = shelf;
    if (shelf === undefined) return;
    reader.source.keepOnly((version) => documentOf(shelf, version) !== undefined);
    if (open === undefined || was === undefined || documentOf(shelf, open)) return;
    const reason = shelf.withdrawn?.[open];
    const current = shelf.documents.find((one) => one.id === was.id)?.versions.at(-1) ?? null;
    if (shelf.onPaper.includes(was.item)) lose(reader, { is: "on_paper" });
    else lose(reader, reason === undefined ? { is: "missing" } : { is: "withdrawn", document: was, title: was.title, reason, current });
  });
}
