/** Keep a result that was put away from coming back with a reload. */

import { type ReadonlySignal, type Signal, effect } from "@preact/signals";
import { passing } from "../../hub/client/memory.ts";
import type { VotePart } from "../../hub/client/protocol.ts";

const KEY = "nghitruong.put_away";

export function rememberPutAway(vote: ReadonlySignal<VotePart | undefined>, putAway: Signal<string>): void {
  effect(() => {
    if (vote.value === undefined) return;
    const { id, annulled_at, declared_at } = vote.value;
    // With its time, since another session has votes of the same numbers.
    const result = `${id} ${annulled_at ?? declared_at}`;
    if (putAway.value === id) passing.set(KEY, result);
    else if (passing.get(KEY) === result) putAway.value = id;
  });
}
