/** Whether delegates who got no ballot could have brought a count up to its threshold. */

import type { VotePart } from "../../../hub/client/protocol.ts";

export function unissuedDecide({ unissued = 0, needed, tally, sheet_result: sheet }: VotePart): boolean {
  const counts = tally ? [tally.in_favour] : (sheet?.lines ?? []).flatMap(({ counts: marks }) => marks.chosen ?? marks.low ?? marks.no_confidence ?? []);
  const thresholds = sheet?.limits?.length ? sheet.limits.map((limit) => limit.needed) : [needed];
  return thresholds.some((threshold) => counts.some((count) => count < threshold && count + unissued >= threshold));
}
