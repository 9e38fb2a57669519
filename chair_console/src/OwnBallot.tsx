/** The chair's own ballot in a named vote, or where to cast a secret one. A key is filled only once the journal has the choice. */

import type { JSX } from "preact";
import { moment } from "../../hub/client/format.ts";
import { CHOICES } from "../../hub/client/parts/choices.ts";
import { Key } from "../../hub/client/parts/Key.tsx";
import type { Choice, VotePart } from "../../hub/client/protocol.ts";
import type { Desk } from "./desk.ts";
import { offWhileStale } from "./why-not.ts";
import { say } from "./words.ts";

export function OwnBallot({ desk, vote }: { desk: Desk; vote: VotePart }): JSX.Element | null {
  const { own, may, session } = desk.facts.value;
  if (!own?.entitled) return null;
  const open = desk.phase.value === "open";
  if (vote.form === "secret" && !session?.host && (open || vote.stage === "prepared")) {
    const words =
      own.ballot?.vote === vote.id ? "desk.own_secret_cast" : open ? "desk.own_secret" : "desk.own_secret_ahead";
    return (
      <div class="own-ballot">
        <div aria-live="polite">
          <b>{say("desk.own_ballot", { name: own.name })}:</b> {say(words)}
        </div>
      </div>
    );
  }
  if (!open) return null;
  if (session?.host && vote.form === "secret") {
    return (
      <div class="own-ballot">
        <a class="key" href={`/tablet?session=${desk.live.welcome.value?.session}`} target="_blank" rel="noopener">
          {say("laptop.own_secret")}
        </a>
      </div>
    );
  }
  // In a body's meeting the member who takes the notes has no other device either.
  const name = session?.host && !may("CastChairBallot") ? "CastBallot" : "CastChairBallot";
  if (vote.form !== "named" || !may(name)) return null;
  const mine = own.ballot?.vote === vote.id ? own.ballot : undefined;
  const cast = (choice: Choice): void => {
    if (choice !== mine?.choice)
      desk.run({ command: { do: name, vote: vote.id, choice, replaces: mine?.number ?? 0 } });
  };
  return (
    <div class="own-ballot" role="group" aria-labelledby="own-ballot">
      <div>
        <b id="own-ballot">{say("desk.own_ballot", { name: own.name })}</b>
        <div aria-live="polite">
          {mine?.choice
            ? say("words.ballot_recorded", { time: moment(mine.at / 1000), choice: say(`words.${mine.choice}`) })
            : say("words.ballot_none")}
        </div>
      </div>
      {CHOICES.map((choice) => (
        <Key key={choice} pressed={mine?.choice === choice} {...offWhileStale(desk)} onPress={() => cast(choice)}>
          {say(`words.${choice}`)}
        </Key>
      ))}
    </div>
  );
}
