/** Where the notes of a document stand in the open version. Nothing stored is changed, so every version shows them all. */

import { type ReadonlySignal, computed, effect, signal } from "@preact/signals";
import type { Box } from "../../../../hub/client/documents/lines.ts";
import type { Paragraph, Source, Version } from "../../../../hub/client/documents/shelf.ts";
import { boxesOf, clauseAt } from "./anchors.ts";
import { findAgain } from "./finding.ts";
import { type Own, keyOf } from "./note.ts";
import { type Section, sectionsOf } from "./provisions.ts";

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

interface Text {
  readonly pages: readonly (readonly Paragraph[])[];
  readonly sections: readonly Section[];
}

const PAGES_AT_ONCE = 4;

async function readText(source: Source, { id, pages: { length } }: Version): Promise<Text> {
  const pages: (readonly Paragraph[])[] = [];
  while (pages.length < length) {
    const next = Array.from({ length: Math.min(PAGES_AT_ONCE, length - pages.length) }, (_, at) => source.words(id, pages.length + at + 1));
    pages.push(...(await Promise.all(next)));
  }
  return { pages, sections: sectionsOf(pages) };
}

/** Reads each version once for all its notes. A failure is not remembered. */
function textCache(source: Source): { read(version: number): Promise<Text>; clear(): void } {
  const texts = new Map<number, Promise<Text>>();
  return {
    read(id) {
      const text = texts.get(id) ?? source.version(id).then((version) => readText(source, version));
      texts.set(id, text);
      text.catch(() => texts.delete(id));
      return text;
    },
    clear: () => texts.clear(),
  };
}

async function standingIn(read: (version: number) => Promise<Text>, version: Version, own: Own): Promise<Standing | "gone"> {
  const { pages, sections } = await read(version.id);
  const old = await read(own.version).catch(() => undefined);
  const found = findAgain(own.note, old?.sections, sections);
  const first = found?.words[0];
  if (found === undefined || first === undefined) return "gone";
  const boxesOn = (page: number): Box[] => {
    const places = found.words.filter((word) => word.page === page).map(({ index }) => index);
    return boxesOf(pages[page - 1]?.flat().slice(places[0] ?? 0, (places.at(-1) ?? -1) + 1) ?? []);
  };
  const { page, y, index } = first;
  const boxes = own.note.kind === "highlight" ? [boxesOn(page), boxesOn(page + 1)] : [];
  return { page, boxes, y, clause: clauseAt({ page, paragraphs: pages[page - 1] ?? [], outline: version.outline }, index), changed: found.changed };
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
  const texts = textCache(source);
  effect(() => {
    const [version, next] = [open.value, shown.value.find(({ at }) => at === "seeking")?.own, retry.value];
    if (next === undefined) texts.clear();
    if (version === undefined || next === undefined || busy.has(name(version, next))) return;
    const key = name(version, next);
    busy.add(key);
    standingIn(texts.read, version, next).then((at) => { found.value = new Map(found.peek()).set(key, at); }, () => undefined).finally(() => busy.delete(key));
  });
  return shown;
}
