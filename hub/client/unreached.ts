/** Words for those who were present at a vote and could not be reached. */

import { text } from "./catalogue.ts";
import { unreachedRows } from "./parts/bars.ts";
import type { VotePart } from "./protocol.ts";

/** Returns each reason with its count, such as "Điểm cầu không báo số: 3". Empty if all were reached. */
export function unreachedNote(vote: Pick<VotePart, "unreached">): string {
  return unreachedRows(vote)
    .map(({ word, count }) => `${text(word)}: ${count}`)
    .join("; ");
}
