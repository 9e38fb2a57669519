/** What the offline page says of a vote that this tab had not finished. It has no socket, so the live screen leaves a note. */

import { type State, isPlain, neverSent, recorded } from "./ballot.ts";
import type { Choice } from "./protocol.ts";

/** The note's key in the tab's memory. */
export const LEFT_VOTE = "nghitruong.left_vote";

export interface LeftVote {
  /** `sent` was not answered, so it may be in. */
  readonly press: "none" | "unsent" | "sent";
  /** Never of a secret ballot. */
  readonly choice?: Choice;
}

/** Return the note, or nothing while no vote waits for this delegate's ballot. */
export function leftVoteOf(s: State): string | undefined {
  const pressed = (s.wish ?? s.flight)?.choice;
  if (pressed === undefined) {
    const due =
      (s.stand === "open" || s.stand === "interrupted") && s.entitled && !s.superseded && recorded(s) === undefined;
    return due ? "none" : undefined;
  }
  const press = neverSent(s) ? "unsent" : "sent";
  return !s.secret && isPlain(pressed) ? `${press} ${pressed}` : press;
}

export function leftVoteIn(note: string | null): LeftVote | undefined {
  const [first, second] = (note ?? "").split(" ");
  const press = (["none", "unsent", "sent"] as const).find((one) => one === first);
  const choice = (["for", "against", "abstain"] as const).find((one) => one === second);
  return press && { press, ...(choice && { choice }) };
}
