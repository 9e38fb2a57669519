/** How a vote looks from this seat: what is certain about my ballot, and why I may not vote. */

import type { MyBallot } from "../../hub/client/my-ballot.ts";
import type { Ballot } from "../../hub/client/parts/ballot.ts";
import type { AgendaPart, OwnPart, SpeechShape, VotePart } from "../../hub/client/protocol.ts";
import { ballotShown } from "../../hub/client/told.ts";
import { asksMe } from "./page.ts";
import type { Phrase, TabletKey } from "./words.ts";

/** Whether the vote takes a ballot just now. */
export function takesBallots(vote: VotePart): boolean {
  return vote.stage === "open" && vote.interrupted_at === undefined;
}

/** My ballot as the parts draw it; between two votes the ballot of the old one may still be at hand. */
export function ballotFace(mine: MyBallot, vote: VotePart, connected = false): Ballot {
  if (mine.vote !== vote.id) return { secret: vote.form === "secret", open: takesBallots(vote) };
  return { ...ballotShown(mine, vote), ...(connected && vote.interrupted_at !== undefined ? { halted: true } : {}) };
}

/** What must be said in place of the ballot's own sentence, most important first. */
export type Trouble = "superseded" | "settled" | "refused" | "interrupted";

export function troubleOf(mine: MyBallot, vote: VotePart, own?: OwnPart): Trouble | undefined {
  if (mine.superseded) return "superseded";
  if (own?.hands_settled) return "settled";
  if (vote.interrupted_at !== undefined && mine.phase !== "not_recorded") return "interrupted";
  return mine.refused !== undefined && mine.vote === vote.id ? "refused" : undefined;
}

/** What became of a ballot that still waited when this vote took over, until I vote again. */
export function missedHint({ missed, phase }: MyBallot): TabletKey | undefined {
  if (missed === undefined || phase !== "not_chosen") return undefined;
  return missed.mayBeIn ? "tablet.vote_again_unanswered" : "tablet.vote_again_unsent";
}

/** The last seconds have come and nothing of mine is recorded. */
export function hurry(mine: MyBallot, vote: VotePart, now: number): boolean {
  if (!takesBallots(vote) || vote.closes_at === undefined) return false;
  if (mine.vote === vote.id && mine.recorded !== undefined) return false;
  return now >= vote.closes_at - vote.alarm_s * 1_000_000;
}

/** Why the vote does not ask me; undefined when it does. */
export function whyNot(own: OwnPart, vote: VotePart): Phrase | undefined {
  if (vote.halt?.missing) return ["tablet.why_quorum_lost"];
  if (own.hands_due) return undefined;
  if (vote.form === "hands" && !own.hand_on_device) return ["tablet.why_hands"];
  if (vote.form === "paper") return ["tablet.why_paper"];
  if (own.entitled) return undefined;
  if (!own.roles.includes("delegate")) return ["tablet.why_no_delegate"];
  if (!own.may_vote) return ["tablet.why_no_mandate"];
  if (vote.stage === "prepared") return ["tablet.why_not_present_yet"];
  return own.attendance === undefined ? ["tablet.why_not_present"] : ["tablet.why_came_later"];
}

const FORMS: Readonly<Record<VotePart["form"], TabletKey>> = {
  named: "tablet.form_named", secret: "tablet.form_secret", hands: "tablet.form_hands", paper: "tablet.form_paper",
};

export function formOf(vote: Pick<VotePart, "form" | "verifiable">): TabletKey {
  return vote.verifiable ? "tablet.form_verifiable" : FORMS[vote.form];
}

/** A vote stays before everybody after its close, whichever item it is of, until the room moves on or it is put away here. */
export function showsResult(vote: VotePart | undefined, agenda: AgendaPart | undefined, putAway: string): boolean {
  if (vote === undefined || vote.stage === "prepared" || vote.left_behind || vote.id === putAway) return false;
  const underWay = agenda?.items[agenda.under_way ?? ""];
  if (vote.item === undefined || underWay === undefined || vote.item === underWay.id) return true;
  // One that was put away before it opened is no news under another item.
  if (vote.stage === "annulled" && vote.opened_at === undefined) return false;
  const settled = vote.annulled_at ?? vote.declared_at;
  return settled === undefined || (underWay.started_at ?? Infinity) <= settled;
}

export function isSettled(vote: VotePart): boolean {
  return vote.stage === "declared" || vote.stage === "annulled";
}

/** Somebody has begun to speak since the vote was declared or annulled. */
export function isOvertaken(vote: VotePart, speech: SpeechShape | undefined): boolean {
  const settled = vote.annulled_at ?? vote.declared_at;
  return settled !== undefined && speech !== undefined && speech.started_at > settled;
}

const AFTERWARDS: ReadonlySet<VotePart["stage"]> = new Set(["counting", "closed", "declared"]);

/** Whether my ballot's sentence belongs on the page's edge: after the close, while the vote is still shown. */
export function concernsMe(vote: VotePart, own: OwnPart): boolean {
  return asksMe(vote, own) && AFTERWARDS.has(vote.stage);
}
