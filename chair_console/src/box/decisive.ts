/** Whether delegates who got no ballot could have moved a count across its threshold. */

import type { LimitShape, VotePart } from "../../../hub/client/protocol.ts";

export function unissuedDecide({ unissued = 0, needed, tally, sheet_result: sheet }: VotePart): boolean {
  const counts = tally ? [tally.in_favour] : (sheet?.lines ?? []).flatMap(({ counts: marks }) => marks.chosen ?? marks.low ?? marks.no_confidence ?? []);
  const limits: readonly Pick<LimitShape, "needed" | "needed_with_unissued">[] = sheet?.limits?.length ? sheet.limits : [{ needed }];
  return limits.some(({ needed: now, needed_with_unissued: withAll = now }) =>
    counts.some((count) => (count < now ? count + unissued >= withAll : count < withAll)));
}
