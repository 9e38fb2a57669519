/** Whether the reader has the tablet's screen. */

import { signal } from "@preact/signals";
import type { Tablet } from "../tablet.ts";
import { isDelegate } from "../todos.ts";
import { beginSearch } from "./tools.ts";

const UNDER_READER: ReadonlySet<string> = new Set(["now", "item", "documents"]);

/** The item that was under way when the open document came. */
export const openedUnder = signal<string | undefined>(undefined);

/** Any other page takes the screen for a while; afterwards the reader is back where it was. */
export function isReading({ reader, view, tab }: Tablet): boolean {
  return reader.busy.value && tab.value === "now" && UNDER_READER.has(view.value.is);
}

/** The reader or my speech stands where the sitting would. */
export function hidesSitting(tablet: Tablet): boolean {
  return isReading(tablet) || tablet.view.value.is === "speech";
}

export function toReader({ view, tab }: Tablet): void {
  if (!UNDER_READER.has(view.peek().is)) view.value = { is: "now" };
  tab.value = "now";
}

/** The documents of the whole session. */
export function toShelf({ reader, view, tab }: Tablet): void {
  reader.searching.value = false;
  reader.close();
  view.value = { is: "documents" };
  tab.value = "now";
}

export function toSearch(tablet: Tablet): void {
  beginSearch(tablet.reader, tablet.live.parts.agenda.value?.under_way);
  toReader(tablet);
}

/** A delegate has the library even in a session without documents. */
export const maySearch = (tablet: Tablet): boolean => hasDocuments(tablet) || isDelegate(tablet);

export function hasDocuments({ reader }: Tablet): boolean {
  return (reader.shelf.value?.documents.length ?? 0) > 0;
}
