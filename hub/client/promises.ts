/** The promises that the chair has let the room see, in the same words on every screen. */

import { text } from "./catalogue.ts";
import type { QuestioningPart, ShownPromiseShape } from "./protocol.ts";
import { day } from "./questioning.ts";

/** The one that was shown last comes first. */
export function shownPromises(part: QuestioningPart | undefined): readonly ShownPromiseShape[] {
  return Object.values(part?.promises ?? {}).sort((a, b) => b.shown_at - a.shown_at);
}

/** Those that were shown since the last speaker was called. */
export function promisesOnWall(part: QuestioningPart | undefined): readonly ShownPromiseShape[] {
  return shownPromises(part).filter((promise) => promise.on_wall);
}

export function dueWords({ due }: { due?: string }): string {
  return due === undefined ? text("words.promise_no_due") : text("words.promise_due", { day: day(due) });
}
