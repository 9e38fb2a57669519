/** Looks for a typed tracker. Only all of its letters count as found: a short part is easy to forge. */

import { CODE_LENGTH, nearTo, plainCode } from "../../verifiable/verify.mjs";

export interface Finding {
  outcome: "all" | "found" | "partial" | "near" | "missing";
  listed: string[];
}

export function search(trackers: string[], typed: string): Finding {
  const plain = plainCode(typed);
  if (plain === "") return { outcome: "all", listed: trackers };
  const listed = trackers.filter((tracker) => tracker.includes(plain));
  if (listed.length > 0) return { outcome: plain.length === CODE_LENGTH ? "found" : "partial", listed };
  const near = nearTo(trackers, plain);
  return { outcome: near.length > 0 ? "near" : "missing", listed: near };
}
