/** The briefs as last heard. Each is checked against the shelf at hand before it is shown. */

import { type ReadonlySignal, effect, signal, untracked } from "@preact/signals";
import type { Brief, Part } from "../../../../hub/client/documents/brief.ts";
import { Gone, type Shelf, type Source } from "../../../../hub/client/documents/shelf.ts";
import { language } from "../../../../hub/client/theme.ts";
import { type Shelving, documentOf } from "../shelving.ts";

const PREPARING_MS = 2000;

export interface BriefState {
  /** Only a brief that is `shown` has parts. */
  readonly is: "loading" | "preparing" | "failed" | "none" | "shown";
  readonly parts: readonly Part[];
  /** The device's copy lacks parts that need the network. */
  readonly partial?: boolean;
}

export interface Briefs {
  of(item: string): BriefState;
  /** Asks within `spreadMs`, and again with every shelf. Returns what stops it. */
  watch(item: string, spreadMs?: number): () => void;
}

/** `brief` is missing after a failure. */
interface Heard {
  readonly brief?: Brief;
  readonly askedWith: Shelf;
}

/**
 * Whether a part still rests on its document's newest version, and no version that it may quote has gone.
 * It stands or goes whole, since its lines share their leads and its notes count them.
 */
function stands(part: Part, shelf: Shelf, askedWith: Shelf): boolean {
  const isShelved = (version: number): boolean => version === 0 || documentOf(shelf, version) !== undefined;
  if (!part.lines.every(({ version }) => isShelved(version))) return false;
  if (part.version === 0) return true;
  const compared = part.name === "changes" ? (documentOf(askedWith, part.version)?.versions ?? []) : [];
  const isNewest = documentOf(shelf, part.version)?.versions.at(-1)?.id === part.version;
  return isNewest && compared.every(({ id }) => isShelved(id));
}

function stateOf(item: string, heard: Heard | undefined, shelf: Shelf | undefined): BriefState {
  if (shelf === undefined || shelf.onPaper.includes(item)) return { is: "none", parts: [] };
  if (heard === undefined) return { is: "loading", parts: [] };
  const { brief, askedWith } = heard;
  if (brief === undefined) return { is: "failed", parts: [] };
  const parts = brief.parts.filter((part) => stands(part, shelf, askedWith));
  if (parts.length === 0) return { is: brief.preparing ? "preparing" : "none", parts };
  const partial = brief.copy === "partial" || (brief.copy === "whole" && parts.length < brief.parts.length);
  return { is: "shown", parts, partial };
}

/** Nothing is asked while `covered`: during a vote the hub has better things to do. */
export function createBriefs(source: Source, shelving: Shelving, covered: ReadonlySignal<boolean>): Briefs {
  const { shelf } = shelving;
  const heard = signal<ReadonlyMap<string, Heard>>(new Map());
  effect(() => {
    const withheld = shelf.value?.onPaper ?? [];
    const rest = [...heard.value].filter(([item]) => !withheld.includes(item));
    if (rest.length < heard.value.size) heard.value = new Map(rest);
  });

  const ask = async (item: string, askedWith: Shelf): Promise<Heard> => {
    const last = heard.peek().get(item);
    try {
      const brief = await source.brief(item, language.peek());
      // What the hub said last is at least as new and as whole as the device's copy.
      return brief.copy && last?.brief && !last.brief.copy ? last : { brief, askedWith };
    } catch (error) {
      if (error instanceof Gone) return { brief: { item, parts: [], preparing: false }, askedWith };
      return last?.brief?.parts.length ? last : { askedWith };
    }
  };

  const watch = (item: string, spreadMs = 0): (() => void) => {
    let opening = true;
    return effect(() => {
      const [now] = [shelf.value, language.value];
      if (now === undefined || now.onPaper.includes(item)) return undefined;
      const first = opening;
      opening = false;
      let wanted = true;
      const attempt = async (): Promise<void> => {
        if (covered.peek()) return;
        const answer = await ask(item, now);
        if (!wanted) return;
        heard.value = new Map(heard.peek()).set(item, answer);
        if (answer.brief?.preparing) timer = later(PREPARING_MS * (1 + Math.random()));
        // The brief may know of a version that the shelf has yet to hear of.
        if (first && answer.brief?.parts.some((part) => !stands(part, now, now))) await shelving.refresh();
      };
      const later = (ms: number): ReturnType<typeof setTimeout> => setTimeout(() => void attempt(), ms);
      let timer = first && spreadMs > 0 ? later(Math.random() * spreadMs) : undefined;
      if (timer === undefined) untracked(() => void attempt());
      return () => {
        wanted = false;
        clearTimeout(timer);
      };
    });
  };

  return { watch, of: (item) => stateOf(item, heard.value.get(item), shelf.value) };
}
