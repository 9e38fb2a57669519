/** A vote's clock on the tablet says what the wall's says, also while the vote stands still. */

import { voteClock } from "../../hub/client/figures.ts";
import { haltedAt } from "../../hub/client/link.ts";
import type { DrumState } from "../../hub/client/parts/drum.ts";
import type { VotePart } from "../../hub/client/protocol.ts";
import type { Tablet } from "./tablet.ts";

interface Ticking { readonly state: DrumState; readonly total: number; readonly remaining: () => number }

/** A tablet that is cut off counts on by itself, marked as an estimate: for the others the vote may well be running out. */
export function ticking({ live, fresh }: Tablet, vote: VotePart): Ticking {
  const clock = voteClock(vote, haltedAt(live.link.value));
  return {
    state: clock?.state !== "running" ? "paused" : fresh.value ? "running" : "estimated",
    total: clock?.total ?? 0,
    remaining: () => clock?.left(live.now.value) ?? 0,
  };
}
