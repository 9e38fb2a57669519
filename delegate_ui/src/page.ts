/** What this screen shows as a whole: a vote over everything, the sitting, or why there is nothing to see. */

import type { Link } from "../../hub/client/link.ts";
import type { OwnPart, SessionPart, SittingShape, VotePart } from "../../hub/client/protocol.ts";

export type Page = "connecting" | "ended" | "hidden" | "sitting";

export function pageOf(session: SessionPart | undefined, link: Link): Page {
  if (link.ended !== undefined) return "ended";
  if (session === undefined) return "connecting";
  return session.hidden ? "hidden" : "sitting";
}

const ON_TABLETS: ReadonlySet<string> = new Set(["named", "secret"]);

/** Whether a vote of this form is taken on tablets at all. */
export function onTablets(vote: Pick<VotePart, "form">): boolean {
  return ON_TABLETS.has(vote.form);
}

/** Whether I vote on this device: at home in a show of hands too. */
export function asksMe(vote: Pick<VotePart, "form">, own: OwnPart | undefined): boolean {
  return own?.entitled === true && (onTablets(vote) || (vote.form === "hands" && own.hand_on_device === true));
}

/** An open vote covers the screen of whoever is on its roll, and of nobody else. */
export function covers(vote: VotePart | undefined, own: OwnPart | undefined): boolean {
  // Whoever has left a vote that waits for its quorum must be able to read the call and check in again.
  if (vote?.halt && !["present", "late", "online"].includes(own?.attendance?.kind ?? "")) return false;
  return vote?.stage === "open" && asksMe(vote, own);
}

/** Where the sitting at hand stands, for the panel that says what happens now. */
export type Moment = "none" | "planned" | "open" | "break" | "closed" | "session_closed";

export function momentOf(session: SessionPart, atHand: SittingShape | undefined): Moment {
  if (session.stage === "closed") return "session_closed";
  switch (atHand?.stage) {
    case undefined: return "none";
    case "planned": return "planned";
    case "open": return "open";
    case "suspended": return "break";
    case "closed": return "closed";
  }
}

/** The sitting under way, else the one that attendance is taken for, else the next planned one. */
export function sittingAtHand(session: SessionPart, attended: string | undefined): SittingShape | undefined {
  const current = session.sittings[session.sitting ?? ""];
  if (current !== undefined && current.stage !== "closed") return current;
  const next = session.order.map((id) => session.sittings[id]).find((sitting) => sitting?.stage === "planned");
  return session.sittings[attended ?? ""] ?? next ?? current;
}

/** A closed sitting is under way, and these eyes may see it. */
export function inPrivate(session: SessionPart | undefined): boolean {
  const sitting = session?.sittings[session.sitting ?? ""];
  return sitting?.closed === true && (sitting.stage === "open" || sitting.stage === "suspended");
}
