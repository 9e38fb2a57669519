/** Keys that rest while the desk is cut off say why when they are pressed. */

import type { RefusalReason } from "../../hub/client/protocol.ts";
import { explain } from "../../hub/client/why.ts";
import type { Desk } from "./desk.ts";

/** What a key is given so that it rests without the hub. */
export function offWhileStale(desk: Desk): { off?: string; onWhy?: () => void } {
  if (desk.facts.value.fresh) return {};
  return { off: "", onWhy: () => desk.tellWhy(explain({ reason: desk.facts.value.rests ?? "stale" }, undefined)) };
}

/** The same for a key that the hub would refuse just now. */
export function offBecause(desk: Desk, reason: RefusalReason): { off: string; onWhy: () => void } {
  return { off: "", onWhy: () => desk.refuse(reason) };
}
