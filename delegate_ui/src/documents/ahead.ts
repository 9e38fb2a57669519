/** Fetches pages before they are asked for, one at a time: a hall full of tablets does the same. */

import { type ReadonlySignal, computed, effect } from "@preact/signals";
import type { Source } from "../../../hub/client/documents/shelf.ts";
import type { Reader } from "./reader.ts";

const FIRST_PAGES = 8;
const NEAR = 2;
/** Fewer than `KEPT.picture`, so that the page on the screen is never pushed out. */
const FAR = 40;
const SPREAD_MS = 2000;

interface Wanted { readonly version: number; readonly page: number; readonly after: number }

/** Returns what stops it. */
function fetchInTurn(source: Source, [next, ...rest]: readonly Wanted[]): () => void {
  if (next === undefined) return () => undefined;
  let stopped = false;
  let stopRest: (() => void) | undefined;
  const timer = setTimeout(async () => {
    await Promise.allSettled([source.version(next.version), source.picture(next.version, next.page), source.words(next.version, next.page)]);
    if (!stopped) stopRest = fetchInTurn(source, rest);
  }, next.after);
  return () => {
    stopped = true;
    clearTimeout(timer);
    stopRest?.();
  };
}

/** The next pages at once; then, slowly, those that follow and those before, for when the network goes. */
function pagesAround(version: number, page: number, count: number): Wanted[] {
  const all = Array.from({ length: count }, (_, index) => index + 1);
  const pages = [...all.slice(page), ...all.slice(0, page - 1).reverse()].slice(0, FAR);
  return pages.map((one, index) => ({ version, page: one, after: index < NEAR ? 100 : SPREAD_MS * (1 + Math.random()) }));
}

export function readAhead(reader: Reader, item: ReadonlySignal<string | undefined>): void {
  const may = computed(() => reader.online.value && !reader.covered.value);
  // A text, so that a shelf that says the same again starts nothing.
  const newest = computed(() => reader.shelf.value?.documents.filter((one) => one.item === item.value).map(({ versions }) => versions.at(-1)?.id).join() ?? "");
  effect(() => {
    const versions = may.value && newest.value ? newest.value.split(",").slice(0, FIRST_PAGES) : [];
    return fetchInTurn(reader.source, versions.map((id) => ({ version: Number(id), page: 1, after: Math.random() * SPREAD_MS })));
  });
  effect(() => {
    const version = reader.version.value;
    if (!may.value || !version) return undefined;
    // The page on the screen comes first, so that the others don't share the line with it.
    const page = reader.page.value;
    return fetchInTurn(reader.source, [{ version: version.id, page, after: 0 }, ...pagesAround(version.id, page, version.pages.length)]);
  });
}
