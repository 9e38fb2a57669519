/** Whom the hall is told to expect. */

import type { FloorPart, QueueShape } from "../protocol.ts";

/** The queue in the order of calling, without those who are absent or shut out. */
export function waitingIn(floor: FloorPart | undefined): readonly QueueShape[] {
  return (floor?.order ?? []).flatMap((id) => floor?.queue[id] ?? []).filter(({ away }) => !away);
}
