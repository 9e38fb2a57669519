/** When screens offer to check in. The hub decides, in `hub/meeting/sitting/check_in_day.py`. */

import { oclock } from "./format.ts";
import type { AttendanceShape, SessionPart, SittingShape } from "./protocol.ts";

/** The day on which check-in opens, as `28/01/2027`, while it lies ahead. `now` is the hub's time (µs). */
export function checkInDay(
  session: SessionPart | undefined,
  sitting: SittingShape | undefined,
  now: number,
): string | undefined {
  const played = session?.mark === "rehearsal" || (session?.demonstration && session.sitting !== undefined);
  if (played || sitting?.stage !== "planned") return undefined;
  const day = sitting.starts.slice(0, 10);
  const early = Math.max(now / 1000, oclock(now / 1000)) < Date.parse(`${day}T00:00+07:00`);
  return early ? day.replace(/(\d+)-(\d+)-(\d+)/u, "$3/$2/$1") : undefined;
}

/** Somebody who replied that they cannot come, and comes after all, still has to check in. */
export function awaitsCheckIn(attendance: AttendanceShape | undefined): boolean {
  return attendance === undefined || attendance.how === "reply";
}
