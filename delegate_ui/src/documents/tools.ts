/** A reader's search and voice, made when they are first needed. */

import { untracked } from "@preact/signals";
import { type Aloud, createAloud } from "./aloud.ts";
import type { Reader } from "./reader.ts";
import { type Search, createSearch } from "./search.ts";

const made = new WeakMap<Reader, { search: Search; aloud: Aloud }>();

export function toolsOf(reader: Reader): { search: Search; aloud: Aloud } {
  const tools = made.get(reader) ?? untracked(() => ({ search: createSearch(reader), aloud: createAloud(reader) }));
  made.set(reader, tools);
  return tools;
}

/** Opens the search: in the open document, else over the session with `item` on offer. */
export function beginSearch(reader: Reader, item?: string): void {
  const { search } = toolsOf(reader);
  const open = reader.version.value;
  search.scope.value = open ? "document" : "session";
  search.item.value = open?.document.item || item;
  reader.searching.value = true;
  reader.act.value = undefined;
}

/** One step back: out of an act, else out of the search, else out of a plugin's view, else out of the document. */
export function leave(reader: Reader): void {
  if (reader.act.value) {
    reader.act.value = undefined;
    return;
  }
  toolsOf(reader).search.query.value = "";
  const viewing = reader.plugins.value.find((plugin) => plugin.view?.());
  if (reader.searching.value) reader.searching.value = false;
  else if (viewing) viewing.putAway?.();
  else reader.close();
}
