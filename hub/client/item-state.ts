/** How an item stands, for every screen that lists the programme: only what is dealt with, and not rejected, is ticked. */

import type { AgendaPart, ItemShape } from "./protocol.ts";

export type ItemState = "done" | "rejected" | "now" | "next" | "unvoted" | "handed_out";

export function stateOf(agenda: AgendaPart | undefined, item: ItemShape): ItemState {
  if (item.id === agenda?.under_way) return "now";
  if (item.unvoted) return "unvoted";
  if (item.handed_out) return "handed_out";
  if (item.stage !== "finished" && !item.decided) return "next";
  return item.rejected ? "rejected" : "done";
}

/** The index of the item under way, else of the next one, else of the last. */
export function currentIndex(list: readonly { readonly state: string }[]): number {
  const indexes = ["now", "next"].map((wanted) => list.findIndex(({ state }) => state === wanted));
  return indexes.find((index) => index >= 0) ?? list.length - 1;
}
