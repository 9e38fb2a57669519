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

/** Whether an item's brief is open. */
export function showsBrief({ reader, view, tab }: Tablet): boolean {
  return view.value.is === "item" && tab.value === "now" && reader.briefs.of(view.value.id).is === "shown";
}

/** The documents of the whole session. From a brief they open at its item, and lead back to it. */
export function toShelf(tablet: Tablet): void {
  const { reader, view, tab } = tablet;
  const from = view.value.is === "item" && showsBrief(tablet) ? { from: view.value.id } : {};
  reader.searching.value = false;
  reader.close();
  view.value = { is: "documents", ...from };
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
