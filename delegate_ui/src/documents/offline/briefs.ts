/** The device's copies of the briefs: which it may hold, and how they are renewed. */

import { signal } from "@preact/signals";
import type { Brief, Part } from "../../../../hub/client/documents/brief.ts";
import { Gone, type Shelf, type Source } from "../../../../hub/client/documents/shelf.ts";
import { language } from "../../../../hub/client/theme.ts";
import { hubPause } from "./fetching.ts";
import { mayKeep } from "./plan.ts";
import { type Vault, asJson } from "./vault.ts";

const PREFIX = "brief/";
/** Between two briefs, on average: a whole hall keeps them at the same time. */
const MISSING_MS = 3000;
const RENEWING_MS = 15_000;
/** A clerk may hide a line or record an answer without the shelf changing. */
const OLD_MS = 1_800_000;

/** The record for each item, and the versions that it may quote. */
export type BriefPlan = ReadonlyMap<string, { readonly name: string; readonly versions: readonly number[] }>;

export const briefPlan = signal<BriefPlan>(new Map());
/** When and in which language each record was written since the last loss of contact. */
const written = new Map<string, { at: number; language: string }>();

/** A record is named after its versions, so a new one, a withdrawal or a stricter rule makes it unwanted. */
export function planBriefs(shelf: Shelf, sessionOver: boolean): BriefPlan {
  const kept = shelf.documents.filter(
    (one) => one.item !== "" && !shelf.onPaper.includes(one.item) && mayKeep(one, sessionOver),
  );
  return new Map(
    kept.map(({ item }) => {
      const versions = kept.filter((one) => one.item === item).flatMap((one) => one.versions.map(({ id }) => id));
      return [item, { name: `${PREFIX}${item}/${versions.join()}`, versions }];
    }),
  );
}

export function isUnplanned(plan: BriefPlan, name: string): boolean {
  return name.startsWith(PREFIX) && ![...plan.values()].some((one) => one.name === name);
}

/** Returns the brief without the parts that quote other versions than these. */
export function copyOf(brief: Brief, versions: readonly number[]): Brief {
  const mayHold = (part: Part): boolean =>
    [part, ...part.lines].every(({ version }) => version === 0 || versions.includes(version));
  const parts = brief.parts.filter(mayHold);
  return { ...brief, parts, preparing: false, copy: parts.length < brief.parts.length ? "partial" : "whole" };
}

export async function keptBrief(from: Vault | undefined, item: string): Promise<Brief | undefined> {
  const name = briefPlan.peek().get(item)?.name;
  return name === undefined ? undefined : from?.json<Brief>(name).catch(() => undefined);
}

/** Asks the hub, and renews the copy with its answer. */
export async function fetchBrief(
  hub: Source,
  into: Vault | undefined,
  item: string,
  spoken: "vi" | "en",
): Promise<Brief> {
  const planned = briefPlan.peek().get(item);
  const brief = await hub.brief(item, spoken).catch(async (error: unknown) => {
    if (error instanceof Gone) await into?.drop((name) => name === planned?.name);
    throw error;
  });
  if (into && planned && !brief.preparing && !isUnplanned(briefPlan.peek(), planned.name)) {
    written.set(planned.name, { at: Date.now(), language: spoken });
    into.write([[planned.name, asJson(copyOf(brief, planned.versions))]]).catch(() => undefined);
  }
  return brief;
}

/** After a loss of contact every copy is asked for again. */
export function outdateBriefs(): void {
  written.clear();
}

/** Fetches one brief at a time, the missing ones first, and heeds the hub's pause. Returns what stops it. */
export function fetchBriefs(source: Source, into: Vault): () => void {
  // An item that was just asked for goes to the end of the line, so that one that fails holds up no other.
  const askedAt = new Map<string, number>();
  let timer: ReturnType<typeof setTimeout> | undefined;
  let stopped = false;
  const isOld = (name: string): boolean => {
    const last = written.get(name);
    return last?.language !== language.peek() || Date.now() - last.at > OLD_MS;
  };
  const itemsWhose = (test: (name: string) => boolean): string[] =>
    [...briefPlan.peek()].filter(([, { name }]) => test(name)).map(([item]) => item);
  const missing = (): string[] => itemsWhose((name) => !into.names.peek().has(name));
  const step = async (): Promise<void> => {
    const due = [...missing(), ...itemsWhose(isOld)];
    const [item] = due.sort((a, b) => (askedAt.get(a) ?? 0) - (askedAt.get(b) ?? 0));
    if (item !== undefined) {
      askedAt.set(item, Date.now());
      await source.brief(item, language.peek()).catch(() => undefined);
    }
    if (!stopped) inTurn();
  };
  const inTurn = (): void => {
    const pause = missing().some((item) => !askedAt.has(item)) ? MISSING_MS : RENEWING_MS;
    timer = setTimeout(() => void step(), Math.max(hubPause(), pause * (0.5 + Math.random())));
  };
  inTurn();
  return () => {
    stopped = true;
    clearTimeout(timer);
  };
}
