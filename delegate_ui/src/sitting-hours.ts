/** When a sitting takes place. Its end, or both of its hours, may be unknown. */

import type { Phrase } from "./words.ts";

export function sittingHours(starts: string, ends: string): Phrase {
  const day = `${starts.slice(8, 10)}/${starts.slice(5, 7)}/${starts.slice(0, 4)}`;
  const from = starts.slice(11, 16);
  const to = ends.slice(11, 16);
  if (from === "") return ["tablet.sitting_day", { day }];
  return to === "" ? ["tablet.sitting_from", { day, from }] : ["tablet.sitting_hours", { day, from, to }];
}
