/** The vote that was open when this tab was reloaded without the hub: what is not recorded, and what to do. */

import type { JSX } from "preact";
import { text } from "../../../../hub/client/catalogue.ts";
import { LEFT_VOTE, type LeftVote as Left, leftVoteIn } from "../../../../hub/client/left-vote.ts";
import { passing } from "../../../../hub/client/memory.ts";
import { Icon } from "../../../../hub/client/parts/Icon.tsx";
import { say } from "./words.ts";

function sentences({ press, choice }: Left): readonly [string, string] {
  if (press === "none") return [say("offline.vote_open"), say("offline.vote_when_back")];
  const unrecorded = text("words.ballot_unrecorded");
  // A secret choice is written nowhere, so the reload has lost it.
  if (choice === undefined) return [unrecorded, say(press === "sent" ? "offline.vote_check" : "offline.vote_again")];
  const hint =
    press === "sent"
      ? `${text("words.ballot_unanswered_hint")} ${say("offline.vote_raise_hand")}`
      : text("words.ballot_unrecorded_hint");
  return [`${unrecorded}: ${text(`words.${choice}`)}`, hint];
}

export function LeftVote(): JSX.Element | null {
  const left = leftVoteIn(passing.get(LEFT_VOTE));
  if (left === undefined) return null;
  const [bold, hint] = sentences(left);
  return (
    <div class="of-vote" role="alert">
      <Icon name="danger" />
      <div>
        <b>{bold}</b>
        <p>{hint}</p>
      </div>
    </div>
  );
}
