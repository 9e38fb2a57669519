/** Which scenes the desk can choose just now, and what happens on the displays when they follow the meeting. */

import type { SceneKind } from "../../hub/client/protocol.ts";
import { heard, roundOf } from "../../hub/client/questioning.ts";
import type { Doing } from "./asking.ts";
import { type Facts, sittingOf } from "./facts.ts";

/** The displays follow the meeting by themselves. */
export const FOLLOW = "follow";
export type Offer = SceneKind | typeof FOLLOW;

const ALWAYS: readonly Offer[] = [FOLLOW, "item", "speaker", "queue"];
const LAST: readonly Offer[] = ["attendance", "notice", "break", "welcome", "blank"];
const PRESENTERS: ReadonlySet<string> = new Set(["presiding", "secretary", "clerk", "group_secretary"]);
const RUNNING: ReadonlySet<string | undefined> = new Set(["open", "counting", "closed"]);

export function voteRuns(f: Facts): boolean {
  return RUNNING.has(f.vote?.stage);
}

export function following(f: Facts): Doing {
  return { command: { do: "FollowMeeting", style: f.scene?.style ?? "bars" } };
}

/** Delegates may turn pages too, but only with the floor and from a tablet. */
export function mayPresent(f: Facts): boolean {
  return f.own?.roles.some((role) => PRESENTERS.has(role)) === true;
}

/** A vote is shown while it runs, a result once it is declared. */
export function scenes(f: Facts): readonly Offer[] {
  const stage = f.vote?.stage;
  const questioned = f.questioning?.respondent !== undefined ? (["questioning"] as const) : [];
  const afar = Object.values(f.session?.rooms ?? {}).some(({ kind }) => kind === "remote") ? (["gallery"] as const) : [];
  const trackers = stage === "declared" && f.vote?.verifiable ? (["trackers"] as const) : [];
  return [...ALWAYS, ...questioned, ...(RUNNING.has(stage) ? ["vote" as const] : []), ...(stage === "declared" ? ["result" as const] : []), ...trackers, ...LAST, ...afar];
}

/** What happens by itself, most pressing first, as the hub decides it too. */
export function happening(f: Facts): SceneKind {
  const { vote } = f;
  if (f.scene?.follow) return f.scene.kind;
  if (RUNNING.has(vote?.stage)) return "vote";
  if (sittingOf(f)?.stage === "suspended") return "break";
  if (vote?.stage === "declared" && vote.item === f.agenda?.under_way && !f.floor?.speech) return "result";
  if (heard(f.questioning, f.floor?.speech) || (!f.floor?.speech && roundOf(f.questioning).length > 0)) return "questioning";
  if (f.floor?.speech) return "speaker";
  return f.agenda?.under_way === undefined ? "welcome" : "item";
}
