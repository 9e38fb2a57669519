/** The lobby of those who take part from afar: who waits in it, and one bell for whoever comes. */

import { type ReadonlySignal, effect } from "@preact/signals";
import type { Admit, Lobby, Link } from "../../hub/client/protocol.ts";
import type { Afar } from "./afar.ts";
import type { Facts } from "./facts.ts";

export function watchLobby(link: ReadonlySignal<Pick<Link, "waiting"> | undefined>, ring: () => void): () => void {
  let known: readonly string[] = [];
  return effect(() => {
    // A desk that is cut off knows nothing of the lobby; the same people are no news afterwards.
    if (link.value === undefined) return;
    const { waiting = [] } = link.value;
    if (waiting.some((key) => !known.includes(key))) ring();
    known = waiting;
  });
}

/** As many as one command or frame may name. */
export const MOST_AT_ONCE = 200;

/** Whether anybody can come to the lobby, and this desk may let them in. */
export function hasLobby(f: Pick<Facts, "may" | "session">): boolean {
  return f.may("Admit") && Object.values(f.session?.rooms ?? {}).some(({ kind }) => kind === "remote");
}

/** Those who wait, in the order of their coming: a newcomer moves no key under a finger. */
export function inLine(all: readonly Afar[], waiting: Lobby["waiting"]): Afar[] {
  const since = ({ key }: Afar): number => waiting[key]?.since ?? Number.MAX_SAFE_INTEGER;
  return all.filter(({ waits }) => waits).sort((one, other) => since(one) - since(other));
}

export function admitting(list: readonly Afar[]): Admit {
  const of = (kind: Afar["kind"]): string[] => list.slice(0, MOST_AT_ONCE).filter((one) => one.kind === kind).map(({ id }) => id);
  return { do: "Admit", people: of("person"), places: of("room") };
}

/** Nobody changes their slot: it shows the old picture until the new one is whole, and that would be a face above another's name. */
export function slotted(before: readonly string[], wanted: readonly string[], most: number): string[] {
  const fresh = wanted.filter((key) => !before.includes(key));
  const kept = before.map((key) => (wanted.includes(key) ? key : fresh.shift() ?? key));
  return [...kept, ...fresh].slice(0, most);
}
