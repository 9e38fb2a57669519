/** How pages are laid on this screen: alone or side by side. */

import { type ReadonlySignal, computed, signal } from "@preact/signals";
import { setting } from "../../../hub/client/storage.ts";
import type { Reader } from "./reader.ts";

function matching(query: string): ReadonlySignal<boolean> {
  const media = matchMedia(query);
  const matches = signal(media.matches);
  media.addEventListener("change", () => { matches.value = media.matches; });
  return matches;
}

/** As in reader.css: there is room for columns beside the page; there is none even for a preview. */
export const wide = matching("(orientation: landscape) and (min-width: 56.01em)");
export const phone = matching("(max-width: 34rem), (max-height: 30rem)");

export const sideBySide = setting("nghitruong.side_by_side", ["off", "on"]);
export const abreast = computed(() => (wide.value && sideBySide.value === "on" ? 2 : 1));

/** The numbers of the pages on the screen. */
export function pagesShown(reader: Reader): number[] {
  const first = reader.page.value - ((reader.page.value - 1) % abreast.value);
  return [first, first + 1].slice(0, abreast.value).filter((page) => page <= (reader.version.value?.pages.length ?? 0));
}

/** The page one step on or back, if there is one. */
export function pageBeside(reader: Reader, way: 1 | -1): number | undefined {
  const page = (pagesShown(reader)[0] ?? 1) + way * abreast.value;
  return page >= 1 && page <= (reader.version.value?.pages.length ?? 0) ? page : undefined;
}

export function step(reader: Reader, way: 1 | -1): void {
  const page = pageBeside(reader, way);
  if (page !== undefined) reader.turn(page);
}

export const ZOOM_STEP = 1.25;
