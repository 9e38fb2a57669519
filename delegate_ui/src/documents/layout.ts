/** How pages are laid on this screen: alone, side by side, or reflowed in large type. */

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
/** What the person chose; until then a phone reflows and a tablet does not. */
const largeText = signal<boolean | undefined>(undefined);
const keptLarge = setting("nghitruong.large_text", ["off", "on"]);
const wantsLargeText = computed(() => largeText.value ?? (phone.value || keptLarge.value === "on"));
export const abreast = computed(() => (wide.value && sideBySide.value === "on" && !wantsLargeText.value ? 2 : 1));

/** In pixels at the browser's ordinary size of text. */
export const TEXT_SIZES = ["18", "21", "24", "28", "33", "40"] as const;
export const textSize = setting("nghitruong.text_size", [phone.peek() ? "24" : "28", ...TEXT_SIZES]);

export function showLargeText(): void {
  largeText.value = true;
  keptLarge.value = "on";
}

export function showOriginal(): void {
  largeText.value = false;
  keptLarge.value = "off";
}

/** A scan's words were guessed by OCR, a map's are labels, and a pen needs the page. */
export function mayReflow(reader: Reader): boolean {
  const page = reader.version.value?.pages[reader.page.value - 1];
  return page !== undefined && !page.scanned && !page.tiles && !reader.plugins.value.some((plugin) => plugin.takesTouch?.());
}

export const isReflowed = (reader: Reader): boolean => wantsLargeText.value && mayReflow(reader);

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
