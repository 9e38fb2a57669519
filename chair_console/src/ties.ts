/** Where the rule that age decides a tie can't work, and the words that say so. Pure. */

import type { ElectionShape, PostShape } from "../../hub/client/protocol.ts";
import { sayBallot } from "../../hub/client/sheet-words.ts";
import type { Facts } from "./facts.ts";

/** Only while more stand for a post than it has free seats; after a tie only those who tied matter. */
export function undatedWords(f: Facts, election: ElectionShape, post: PostShape): string | undefined {
  const standing = election.order.flatMap((id) => election.candidates[id] ?? [])
    .filter((one) => one.post === post.id && one.withdrawn === undefined && one.ended !== "elected");
  const tied = standing.filter(({ ended }) => ended === "tied");
  const names = (tied.length > 0 ? tied : standing).filter(({ undated }) => undated).map(({ name }) => name).join(", ");
  if (!f.desk?.preparing.by_age || names === "" || post.free === 0 || standing.length <= post.free) return undefined;
  return sayBallot(election.closed_by === undefined ? "ballots.election.undated_open" : "ballots.election.undated", { names });
}

/** Two people cannot both have a majority for one seat, so age never decides a further round for it. */
export function lastSeatWords(f: Facts, election: ElectionShape, post: PostShape): string | undefined {
  const left = Object.values(election.candidates)
    .filter((one) => one.post === post.id && one.withdrawn === undefined && one.ended !== undefined && one.ended !== "elected");
  return f.desk?.preparing.by_age && post.free === 1 && left.length > 1 ? sayBallot("ballots.election.last_seat") : undefined;
}
