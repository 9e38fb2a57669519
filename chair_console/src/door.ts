/** The door of those who take part from afar: who waits before it, and one bell for whoever comes. */

import { type ReadonlySignal, effect } from "@preact/signals";
import type { Link } from "../../hub/client/protocol.ts";

export function watchDoor(link: ReadonlySignal<Pick<Link, "waiting"> | undefined>, ring: () => void): () => void {
  let known: readonly string[] = [];
  return effect(() => {
    // A desk that is cut off knows nothing of the door; the same people are no news afterwards.
    if (link.value === undefined) return;
    const { waiting = [] } = link.value;
    if (waiting.some((key) => !known.includes(key))) ring();
    known = waiting;
  });
}
