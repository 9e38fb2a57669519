/** "Phiếu của tôi" in a vote that is over. */

import { text } from "../../hub/client/catalogue.ts";
import { moment } from "../../hub/client/format.ts";
import type { Choice, OwnPart, PastVoteShape } from "../../hub/client/protocol.ts";
import { sayBox } from "./box/words.ts";
import { onTablets } from "./page.ts";
import { say } from "./words.ts";

export interface PastBallot { readonly word: string; readonly note?: string; readonly mark?: Choice | "lock" }

/** Nothing for whoever is no delegate. */
export function pastBallot(own: OwnPart | undefined, past: PastVoteShape): PastBallot | undefined {
  if (!own?.may_vote) return undefined;
  const mine = own.past?.[past.id];
  if (mine === undefined) return { word: onTablets(past) ? text("words.absent") : say("tablet.mine_unnamed") };
  if (mine.cut_off) return { word: say("tablet.mine_cut_off"), note: say("tablet.mine_none") };
  // The list of past votes does not tell who of those without a ballot was issued none.
  if (!mine.cast && past.unissued) return { word: sayBox("booth.none_cast"), note: say("tablet.mine_none") };
  if (!mine.cast) return { word: text("words.ballot_missed"), note: say("tablet.mine_none") };
  if (mine.choice === undefined) return { word: say("tablet.mine_secret"), note: say("tablet.mine_secret_hint"), mark: "lock" };
  const note = say(mine.changed ? "tablet.mine_changed" : "tablet.mine_at", { time: moment((mine.at ?? 0) / 1000) });
  return { word: text(`words.${mine.choice}`), note, mark: mine.choice };
}
