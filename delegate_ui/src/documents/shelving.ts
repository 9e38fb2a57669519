/** The shelf as last heard, without what a closed sitting holds back. */

import { type ReadonlySignal, type Signal, computed, signal } from "@preact/signals";
import { Gone, type Shelf, type ShelvedDocument, type Source } from "../../../hub/client/documents/shelf.ts";

export interface Shelving {
  /** What may be read just now; undefined until the first answer. */
  readonly shelf: ReadonlySignal<Shelf | undefined>;
  /** The item of a closed sitting. It leaves the shelf at once, without asking the hub. */
  readonly closedItem: Signal<string | undefined>;
  /** Asks for the shelf again; without an answer the last one stands. */
  refresh(): Promise<void>;
  /** Tells the hub that a version was opened, unless it knows. */
  markOpened(version: number): void;
}

export function documentOf(shelf: Shelf | undefined, version: number | undefined): ShelvedDocument | undefined {
  return shelf?.documents.find(({ versions }) => versions.some(({ id }) => id === version));
}

function without(shelf: Shelf | undefined, item: string | undefined): Shelf | undefined {
  if (shelf === undefined || item === undefined) return shelf;
  return { ...shelf, onPaper: [...shelf.onPaper, item], documents: shelf.documents.filter((document) => document.item !== item) };
}

function withOpened(shelf: Shelf, version: number): Shelf {
  const marked = (document: ShelvedDocument): ShelvedDocument =>
    ({ ...document, versions: document.versions.map((one) => (one.id === version ? { ...one, opened: true } : one)) });
  return { ...shelf, documents: shelf.documents.map(marked) };
}

export function createShelving(source: Source): Shelving {
  const heard = signal<Shelf | undefined>(undefined);
  const closedItem = signal<string | undefined>(undefined);
  const telling = new Set<number>();
  let [asked, answered] = [0, 0];
  const emptied = (error: unknown): Shelf | undefined => {
    const last = heard.peek();
    return error instanceof Gone && last ? { ...last, documents: [] } : undefined;
  };
  return {
    shelf: computed(() => without(heard.value, closedItem.value)),
    closedItem,
    async refresh() {
      const mine = ++asked;
      const shelf = await source.shelf().catch(emptied);
      // A slow answer must not bring back what a later one has withdrawn.
      if (shelf === undefined || mine < answered) return;
      answered = mine;
      heard.value = shelf;
    },
    markOpened(version) {
      const shelf = heard.peek();
      const known = documentOf(shelf, version)?.versions.find(({ id }) => id === version)?.opened;
      if (shelf === undefined || known !== false || telling.has(version)) return;
      telling.add(version);
      const told = (): void => { heard.value = withOpened(heard.peek() ?? shelf, version); };
      void source.opened(version, shelf.token).then(told, () => undefined).finally(() => telling.delete(version));
    },
  };
}
