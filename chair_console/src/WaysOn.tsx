/** The ways on from a vote that are as good as the gold key's, as equal keys. */

import type { JSX } from "preact";
import { Key } from "../../hub/client/parts/Key.tsx";
import type { VotePart } from "../../hub/client/protocol.ts";
import type { Desk } from "./desk.ts";
import { type Way, waysOn } from "./ways-on.ts";
import { told } from "./words.ts";

export function WaysOn({ desk, vote }: { desk: Desk; vote: VotePart }): JSX.Element | null {
  const ways = waysOn(desk.facts.value, vote);
  const take = ({ passes = [], does }: Way): void => {
    for (const step of passes) desk.passOver(step);
    if (does) desk.run(does);
  };
  return ways.length === 0 ? null : <div class="ways-on">{ways.map((way) => <Key key={way.label[0]} onPress={() => take(way)}>{told(way.label)}</Key>)}</div>;
}
