/** The hands of remote rooms and of those at home, which the hub adds to the hall's, and who is still missing. */

import type { JSX } from "preact";
import type { RoomHandsShape, VotePart } from "../../hub/client/protocol.ts";
import { type Facts, nameOf } from "./facts.ts";
import { say } from "./words.ts";

function figures({ in_favour, against, abstain }: RoomHandsShape): string {
  return say("desk.hands_of_room", { in_favour, against, abstain });
}

interface HandsAfarProps { f: Facts; vote: VotePart; whole: boolean; onWhole: ((whole: boolean) => void) | undefined }

/** With `whole` they are only there to be read: whoever enters adds them up. */
export function HandsAfar({ f, vote, whole, onWhole }: HandsAfarProps): JSX.Element | null {
  const { afar, hands } = vote;
  if (afar === undefined) return null;
  return (
    <div class="rooms-told">
      <p>{whole ? say("desk.hands_not_added") : say("desk.hands_added", { count: afar.in_hall })}</p>
      <ul>
        {Object.entries(afar.rooms).map(([room, count]) => (
          <li key={room}><b>{f.session?.rooms[room]?.name ?? room}</b> {hands?.[room] ? figures(hands[room]) : say("desk.hands_room_missing", { count })}</li>
        ))}
        {afar.home && <li><b>{say("desk.hands_home")}</b> {figures(afar.home)}</li>}
        {afar.missing.length > 0 && <li><b>{say("desk.not_pressed")}:</b> {afar.missing.map((person) => nameOf(f, person)).join(", ")}</li>}
      </ul>
      {onWhole && <label class="pick"><input type="checkbox" checked={whole} onChange={() => onWhole(!whole)} /><span>{say("desk.hands_whole")}</span></label>}
    </div>
  );
}
