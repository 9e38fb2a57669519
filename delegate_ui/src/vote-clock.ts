/** A vote's clock on the tablet says what the wall's says, also while the vote stands still. */

import { haltedAt } from "../../hub/client/link.ts";
import type { VotePart } from "../../hub/client/protocol.ts";
import { voteClock } from "../../hub/client/scenes/facts.ts";
import type { Tablet } from "./tablet.ts";

interface Ticking { readonly state: "paused" | "running" | "estimated"; readonly remaining: () => number }

export function ticking({ live, fresh }: Tablet, vote: VotePart): Ticking {
  const halted = haltedAt(live.link.value);
  const stands = halted !== undefined || vote.interrupted_at !== undefined;
  const clock = voteClock(vote);
  return {
    state: stands ? "paused" : fresh.value ? "running" : "estimated",
    remaining: () => clock?.left(halted ?? live.now.value) ?? 0,
  };
}
