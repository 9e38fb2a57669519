/** What the page says the council is doing. */

import type { SessionPart } from "../../hub/client/protocol.ts";

export type Standing = "open" | "suspended" | "closed" | "none" | "over";

/** A closed sitting is closed here even where the council's settings let the feed go on. */
export function standingOf(session: SessionPart | undefined): Standing {
  if (session?.hidden) return "closed";
  const sitting = session?.sittings[session.sitting ?? ""];
  if (sitting?.stage === "open" || sitting?.stage === "suspended") return sitting.closed ? "closed" : sitting.stage;
  return session?.stage === "closed" ? "over" : "none";
}
