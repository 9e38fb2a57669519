/** Which trackers the wall shows, and how long until it has shown them all: the gold key counts by the same clock. */

import type { ScenePart } from "../protocol.ts";
import type { Page } from "./sheet-pages.ts";

const ON_A_PAGE = 16;
const SECOND = 1_000_000;

/** The list is sorted, so each delegate reads one page only; a long one may turn faster. */
function paced(count: number, scene: ScenePart | undefined, now: number): { pages: number; each: number; shown: number } {
  const pages = Math.max(1, Math.ceil(count / ON_A_PAGE));
  const since = Math.max(scene?.vote?.closed_at ?? 0, scene?.since ?? 0);
  return { pages, each: (pages > 10 ? 5 : 8) * SECOND, shown: Math.max(0, now - since) };
}

export function trackerPage(count: number, scene: ScenePart | undefined, now: number): Page {
  const { pages, each, shown } = paced(count, scene, now);
  const place = Math.floor(shown / each) % pages;
  return { from: place * ON_A_PAGE, to: Math.min(count, (place + 1) * ON_A_PAGE), page: place + 1, pages };
}

export function secondsUntilAllShown(count: number, scene: ScenePart | undefined, now: number): number {
  const { pages, each, shown } = paced(count, scene, now);
  return Math.max(0, Math.ceil((pages * each - shown) / SECOND));
}

/** Names that have no room together take turns. */
export function inTurn<T>(all: readonly T[], room: number, now: number): readonly T[] {
  const place = Math.floor(now / (4 * SECOND)) % Math.max(1, Math.ceil(all.length / room));
  return all.slice(place * room, (place + 1) * room);
}
