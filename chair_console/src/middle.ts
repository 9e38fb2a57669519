/** What the middle of the desk holds while the council votes, and who else sees its figures. */

import { matterOf } from "../../hub/client/matter.ts";
import type { VotePart } from "../../hub/client/protocol.ts";
import { hallsVote } from "../../hub/client/scenes/picture.ts";
import { counterAt } from "./counter.ts";
import { wantsFigures } from "./counting.ts";
import type { Shown } from "./facts.ts";
import { type Phase, isVoting } from "./phase.ts";
import type { Phrase } from "./words.ts";

/** Paper is counted during a break too. */
export function countsInBreak(f: Shown, phase: Phase): boolean {
  return phase === "suspended" && f.vote?.form === "paper" && f.vote.stage === "closed";
}

/** Whether the table of figures stands there. */
export function takesFigures(vote: VotePart): boolean {
  return counterAt(vote) !== undefined || (vote.form === "paper" && wantsFigures(vote));
}

/** Whether drafts or figures need the seat plan's place. */
export function fillsMiddle(f: Shown, phase: Phase): boolean {
  if (f.vote === undefined || phase === "declared" || !(isVoting(phase) || countsInBreak(f, phase))) return false;
  return matterOf(f, f.vote).lines.length > 0 || (phase !== "interrupted" && takesFigures(f.vote));
}

/** Of a vote that is closed and not declared; the wall may have been fixed on something else. */
export function whoSees(f: Shown, vote: VotePart): Phrase {
  if (hallsVote(vote).tally === undefined) return ["desk.only_desk_sees"];
  if (f.wall?.hidden) return ["desk.delegates_see"];
  return [f.scene?.vote?.id === vote.id ? "desk.wall_shows_figures" : "desk.figures_not_hidden"];
}
