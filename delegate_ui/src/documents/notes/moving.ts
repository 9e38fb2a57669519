/** Where the notes of a document stand in the open version. Nothing stored is changed, so every version shows them all. */

import { type ReadonlySignal, computed, effect, signal } from "@preact/signals";
import type { Box } from "../../../../hub/client/documents/lines.ts";
import type { Source, Version } from "../../../../hub/client/documents/shelf.ts";
import { boxesOf, clauseAt } from "./anchors.ts";
import { findAgain } from "./finding.ts";
import { type Own, keyOf } from "./note.ts";

export interface Standing {
  readonly page: number;
  readonly y: number;
  readonly clause: string;
  /** A highlight's lines on `page`, and those that have slipped to the next. */
  readonly boxes: readonly (readonly Box[])[];
  readonly changed: boolean;
}

export interface Shown {
  readonly own: Own;
  readonly at: Standing | "seeking" | "gone";
}

async function standingIn(source: Source, version: Version, { note }: Own): Promise<Standing | "gone"> {
  const wordsOf = (page: number) => source.words(version.id, page);
  const found = await findAgain(note, version.pages.length, wordsOf);
  if (found === undefined) return "gone";
  const { page, span: [from, to] } = found;
  const paragraphs = await wordsOf(page);
  const words = paragraphs.flat();
  const slipped = to > words.length ? (await wordsOf(page + 1)).flat().slice(0, to - words.length) : [];
  const boxes = note.kind === "highlight" ? [boxesOf(words.slice(from, to)), boxesOf(slipped)] : [];
  return { page, boxes, y: words[from]?.[2] ?? 0, clause: clauseAt({ page, paragraphs, outline: version.outline }, from), changed: found.changed > 0 };
}

const asWritten = ({ note: { page, y, clause = "", boxes = [] } }: Own): Standing => ({ page, y, clause, boxes: [boxes], changed: false });
const rank = ({ at }: Shown): number => (typeof at === "string" ? Number.MAX_SAFE_INTEGER : at.page * 10_000 + at.y);

/** In the order of the pages. A search that fails is tried again when `retry` changes. */
export function showNotes(source: Source, open: ReadonlySignal<Version | undefined>, marks: ReadonlySignal<readonly Own[]>, retry: ReadonlySignal<unknown>): ReadonlySignal<readonly Shown[]> {
  const found = signal<ReadonlyMap<string, Standing | "gone">>(new Map());
  const name = (version: Version, own: Own): string => `${version.id}/${keyOf(own)}`;
  const shown = computed(() => {
    const version = open.value;
    const where = (own: Own): Shown["at"] => (own.version === version?.id ? asWritten(own) : (version && found.value.get(name(version, own))) ?? "seeking");
    return marks.value.filter(({ document }) => document === version?.document.id).map((own) => ({ own, at: where(own) })).sort((a, b) => rank(a) - rank(b));
  });
  const busy = new Set<string>();
  effect(() => {
    const [version, next] = [open.value, shown.value.find(({ at }) => at === "seeking")?.own, retry.value];
    if (version === undefined || next === undefined || busy.has(name(version, next))) return;
    const key = name(version, next);
    busy.add(key);
    standingIn(source, version, next).then((at) => { found.value = new Map(found.peek()).set(key, at); }, () => undefined).finally(() => busy.delete(key));
  });
  return shown;
}
