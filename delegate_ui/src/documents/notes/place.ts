/** The reading place: kept when the person moves by their own hand, and taken up on any of their devices. */

import { type ReadonlySignal, effect, untracked } from "@preact/signals";
import type { Spot } from "../plugin.ts";
import type { Reader } from "../reader.ts";
import { onPage } from "./ink.ts";
import type { Notebook } from "./notebook.ts";

const ID = "place";
const RESTED_MS = 400;

export function placeIn(book: Notebook | undefined, version: number): Spot | undefined {
  return book?.all.value.get(`${version}/${ID}`)?.note;
}

/** Opening is not kept: a tablet that reloads must not take the place from the phone. */
export function keepPlace(reader: Reader, book: ReadonlySignal<Notebook | undefined>): void {
  let [moved, save]: [boolean, (() => void) | undefined] = [false, undefined];
  let timer: ReturnType<typeof setTimeout> | undefined;
  const flush = (): void => { save?.(); save = undefined; };
  const leave = (): void => { flush(); if (book.peek()?.outbox.waiting.peek().length) void book.peek()?.sync(); };
  reader.onHand((did) => {
    moved = did === "turn" || did === "scroll";
    if (did === "close" || did === "open") leave();
  });
  reader.place.subscribe((place) => {
    const [version, own, byHand] = [reader.version.peek(), book.peek(), moved];
    moved = false;
    if (!byHand || place === undefined || version === undefined) return;
    save = () => own?.put({ id: ID, version: version.id, document: version.document.id }, { kind: "place", page: place.page, y: onPage(place.y) });
    clearTimeout(timer);
    timer = setTimeout(flush, RESTED_MS);
  });
  document.addEventListener("visibilitychange", () => document.hidden && leave());
}

/** Returns the plugin's `resume`. A newer place that comes while the page is still untouched is gone to. */
export function resuming(reader: Reader, book: ReadonlySignal<Notebook | undefined>): (version: number) => Spot | undefined {
  let stop: (() => void) | undefined;
  return (version) => {
    const [own, jumps] = [book.peek(), reader.jumps.peek() + 1];
    const known = placeIn(own, version);
    stop?.();
    stop = effect(() => {
      const newer = placeIn(book.value, version);
      untracked(() => {
        const at = reader.place.value;
        const untouched = reader.jumps.value === jumps && at?.version === version && at.y === (known?.y ?? 0);
        if (newer && untouched && (newer.page !== at.page || newer.y !== at.y)) reader.show(version, newer.page, newer.y);
      });
    });
    return known;
  };
}
