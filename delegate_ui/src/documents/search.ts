/** Search. The hub searches an item, or the session and the library; the device searches one document, and all while the hub is away. */

import { type ReadonlySignal, type Signal, computed, effect, signal } from "@preact/signals";
import { patience } from "../../../hub/client/patience.ts";
import { fetched } from "../../../hub/client/documents/shelf.ts";
import { type Snippet, isSentence, runsOf, snippetOf, tokensOf } from "./matching.ts";
import { newest } from "./naming.ts";
import type { ActPlace, Reader } from "./reader.ts";
import type { RecentSource } from "./recent.ts";
import { type PageWords, rankPages } from "./sentences.ts";
import { documentOf } from "./shelving.ts";

export type Scope = "document" | "item" | "session";

interface Match {
  readonly snippet: Snippet;
  /** False if it is only among the nearest. */
  readonly close?: boolean;
}

export interface PassageHit extends Match, ActPlace {
  readonly name: string;
  readonly place: string;
  readonly title: string;
  readonly issuer: string;
  readonly status: string;
  /** What has this status, as `Grounds` names it. */
  readonly provision: string;
}

export type Hit = PageHit | PassageHit;

export interface PageHit extends Match {
  readonly version: number;
  readonly page: number;
  /** Which of the page's hits it is. */
  readonly nth?: number;
  /** Stands for the document's name, where the hit is in something of the person's own. */
  readonly label?: string;
}

export interface Found {
  readonly hits: readonly Hit[];
  readonly is: "running" | "done" | "failed";
  readonly capped?: boolean;
  readonly tooLong?: boolean;
  /** Pages that are not on this device and could not be fetched. */
  readonly missed?: number;
}

export interface Search {
  readonly query: Signal<string>;
  readonly scope: Signal<Scope>;
  /** The item that the scope "item" means. */
  readonly item: Signal<string | undefined>;
  /** Undefined while nothing is asked. */
  readonly found: ReadonlySignal<Found | undefined>;
  /** The position of the hit in the preview. */
  readonly chosen: Signal<number>;
  readonly again: () => void;
}

const TYPING_MS = 300;
const PAGE_PATIENCE_MS = 5000;
export const MOST_HITS = 200;

export function createSearch(reader: Reader): Search {
  const [query, scope, item, tries] = [signal(""), signal<Scope>("session"), signal<string | undefined>(undefined), signal(0)];
  const raw = signal<Found | undefined>(undefined);
  const chosen = signal(0);
  // A new state secret may have been among the passages.
  const secrets = computed(() => reader.shelf.value?.onPaper.join() ?? "");
  effect(() => { if (reader.place.value === undefined && scope.peek() === "document") scope.value = "session"; });
  effect(() => {
    const asked = { query: query.value, scope: scope.value, item: item.value, online: reader.online.value, tries: tries.value, secrets: secrets.value };
    chosen.value = 0;
    const asks = reader.searching.value && tokensOf(asked.query).length > 0;
    raw.value = asks ? { hits: [], is: "running" } : undefined;
    return asks ? seekSoon(reader, asked, raw) : undefined;
  });
  // Checked against the shelf when shown: what is withdrawn leaves the results with it.
  const shown = (hits: readonly Hit[]): Hit[] => [...hits, ...ownHits(reader, query.value)].filter((hit) => inScope(reader, hit, scope.value, item.value));
  const found = computed(() => raw.value && { ...raw.value, hits: shown(raw.value.hits) });
  return { query, scope, item, found, chosen, again: () => { tries.value += 1; } };
}

function inScope(reader: Reader, hit: Hit, scope: Scope, item: string | undefined): boolean {
  if ("key" in hit) return scope === "session";
  const { version } = hit;
  if (scope === "document") return version === reader.version.value?.id;
  const document = documentOf(reader.shelf.value, version);
  return document !== undefined && (scope === "session" || document.item === item);
}

interface Asked { readonly query: string; readonly scope: Scope; readonly item: string | undefined; readonly online: boolean }
/** Returns whether the answer is still wanted. */
type Tell = (found: Found) => boolean;

/** Waits for a pause in the typing. Returns what calls it off. */
function seekSoon(reader: Reader, asked: Asked, into: Signal<Found | undefined>): () => void {
  let wanted = true;
  const tell = (found: Found): boolean => {
    if (wanted) into.value = found;
    return wanted;
  };
  const timer = setTimeout(() => void seek(reader, asked, tell), TYPING_MS);
  return () => { wanted = false; clearTimeout(timer); };
}

async function seek(reader: Reader, { query, scope, item, online }: Asked, tell: Tell): Promise<void> {
  if (scope === "document" || !online) return onDevice(reader.source, sizesIn(reader, scope, item), query, tell);
  try {
    const narrowed = scope === "item" && item !== undefined ? { item } : {};
    const answer = await fetched(`/shelf/search?${new URLSearchParams({ door: "seat", q: query, language: document.documentElement.lang, ...narrowed })}`);
    const { hits, passages = [], capped, too_long: tooLong } = await answer.json();
    tell({ hits: [...hits, ...passages].sort((a, b) => a.rank - b.rank), capped, tooLong, is: "done" });
  } catch {
    tell({ hits: [], is: "failed" });
  }
}

interface Size { readonly id: number; readonly pages: number }

function sizesIn(reader: Reader, scope: Scope, item: string | undefined): readonly Size[] {
  const open = reader.version.value;
  if (scope === "document") return open ? [{ id: open.id, pages: open.pages.length }] : [];
  return reader.shelf.value?.documents.filter((one) => scope === "session" || one.item === item).map(newest) ?? [];
}

function ownHits(reader: Reader, query: string): Hit[] {
  return reader.plugins.value.flatMap((plugin) => plugin.searchable?.() ?? []).flatMap(({ text, ...where }) => {
    const words = text.split(/\s+/u);
    return runsOf(words, tokensOf(query)).slice(0, 1).map((run) => ({ ...where, snippet: snippetOf(words, run) }));
  });
}

async function onDevice(source: RecentSource, sizes: readonly Size[], query: string, tell: Tell): Promise<void> {
  const typed = tokensOf(query);
  const read: PageWords[] = [];
  let hits: readonly Hit[] = [];
  let missed = 0;
  for (const { id, pages } of sizes) {
    // After one failure the rest of a version is not fetched: each try may take seconds.
    let reachable = true;
    for (let page = 1; page <= pages; page++) {
      const words: string[] | undefined = reachable || source.holdsWords(id, page) ? await wordsOn(source, id, page) : undefined;
      reachable &&= words !== undefined;
      missed += words ? 0 : 1;
      if (words === undefined) continue;
      read.push({ version: id, page, words });
      hits = [...hits, ...runsOf(words, typed).map((run, nth) => ({ version: id, page, nth, snippet: snippetOf(words, run) }))];
      if (hits.length > MOST_HITS) return void tell({ hits: hits.slice(0, MOST_HITS), is: "done", capped: true });
      if (!tell({ hits, is: "running" })) return;
    }
  }
  tell({ hits: hits.length === 0 && isSentence(query) ? rankPages(read, typed) : hits, is: "done", missed });
}

function wordsOn(source: RecentSource, version: number, page: number): Promise<string[] | undefined> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, patience(PAGE_PATIENCE_MS), undefined);
    void source.words(version, page).then((found) => resolve(found.flat().map(([text]) => text)), () => resolve(undefined)).finally(() => clearTimeout(timer));
  });
}
