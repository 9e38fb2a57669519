/** The door in the header: how many wait, their names from the newest on, and whether this desk can ring. */

import type { JSX } from "preact";
import { canRing, sound } from "../../hub/client/alarm.ts";
import { Icon } from "../../hub/client/parts/Icon.tsx";
import { afarOf } from "./afar.ts";
import type { Desk } from "./desk.ts";
import { hasLobby, inLine } from "./lobby.ts";
import type { Facts } from "./facts.ts";
import { type Key, say } from "./words.ts";

export function LobbyFact({ desk, f }: { desk: Desk; f: Facts }): JSX.Element {
  const { link, lobby } = desk.live.media;
  const waiting = f.fresh ? inLine(afarOf(f, link.value), lobby.value).reverse() : [];
  const count = waiting.length;
  const names = waiting.map(({ key, name }, place) => [place > 0 && ", ", <bdi key={key} data-waits={key}>{name}</bdi>]);
  const note = hasLobby(f) && noteOf(waiting.some(({ key }) => lobby.value[key]?.referred));
  return (
    <div class="doorway">
      <button type="button" class={`fact r door${count > 0 ? " on" : ""}`} onClick={() => desk.show(count > 0 && hasLobby(f) ? "door" : "afar")}>
        {count === 0 && <Icon name="door" />}
        <span aria-live="polite">
          <b>{count > 0 && <Icon name="door" />}{say(count > 0 ? "desk.door_waiting" : "desk.door", { count })}</b>
          <span>{count > 0 ? names : say(f.fresh ? "desk.door_empty" : "desk.door_unknown")}</span>
        </span>
      </button>
      {note && <small>{say(note)}</small>}
    </div>
  );
}

function noteOf(referred: boolean): Key | undefined {
  if (referred) return "desk.door_referred";
  if (sound.value === "off") return "desk.door_bell_off";
  return canRing.value ? undefined : "desk.door_bell_touch";
}
