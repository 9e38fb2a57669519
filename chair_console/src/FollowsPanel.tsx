/** After a rating or a vote of confidence: for whom the law asks something, what, and the key that prepares it. */

import type { JSX } from "preact";
import { Key } from "../../hub/client/parts/Key.tsx";
import { outcomeWord } from "../../hub/client/sheet-words.ts";
import type { Desk } from "./desk.ts";
import { Side, ToQueue } from "./Side.tsx";
import type { Consequence } from "./ways-on.ts";
import { say, told } from "./words.ts";

export function FollowsPanel({ desk, list }: { desk: Desk; list: readonly Consequence[] }): JSX.Element {
  const f = desk.facts.value;
  return (
    <Side desk={desk} title={say("desk.follows_title")} head={<ToQueue desk={desk} />}>
      <ol class="scrolls consequences" tabIndex={0} aria-label={say("desk.follows_title")}>
        {list.map(({ name, outcome, label, does }, place) => (
          <li key={place}>
            <b class="serif">{name}</b>
            <span>{outcomeWord(outcome)}</span>
            {f.fresh && f.may("PrepareVote") && <Key label={`${told(label)}: ${name}`} onPress={() => desk.run(does)}>{told(label)}</Key>}
          </li>
        ))}
      </ol>
    </Side>
  );
}
