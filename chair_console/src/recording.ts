/** Why a sitting that ought to be recorded is not, or not wholly, as the desk says it. */

import type { Link } from "../../hub/client/protocol.ts";
import { type Memory, lasting } from "../../hub/client/memory.ts";
import type { Key } from "./words.ts";

/** The short word in the head and the sentence behind it; nothing while all is as it ought to be. */
export function recordingTrouble(link: Pick<Link, "recording"> | undefined): { readonly short: Key; readonly why: Key } | undefined {
  switch (link?.recording) {
    case "missing": return { short: "desk.not_recorded", why: "desk.not_recorded_missing" };
    case "full": return { short: "desk.not_recorded", why: "desk.not_recorded_full" };
    case "failed": return { short: "desk.not_recorded", why: "desk.not_recorded_failed" };
    case "behind": return { short: "desk.recorded_in_part", why: "desk.recorded_in_part_why" };
    case "nothing": return { short: "desk.recorded_nothing", why: "desk.recorded_nothing_why" };
    case "soundless": return { short: "desk.recorded_soundless", why: "desk.recorded_soundless_why" };
    default: return undefined;
  }
}

const HAD_SOUND = "nghitruong.had_sound";

/** Remember on this desk that the installation has recorded sound. */
export function noteSound(link: Pick<Link, "recording"> | undefined, memory: Memory = lasting): void {
  if (link?.recording === "on") memory.set(HAD_SOUND, "yes");
}

/** Whether sound is missing where this desk has never known any: a fact to state, and no failure. */
export function neverHadSound(link: Pick<Link, "recording"> | undefined, memory: Memory = lasting): boolean {
  return link?.recording === "nothing" && memory.get(HAD_SOUND) === null;
}
