/** The lobby in the header: who waits, from the newest on. An empty lobby is mentioned only if its bell cannot ring. */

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
  const referred = hasLobby(f) && waiting.some(({ key }) => lobby.value[key]?.referred);
  const silent = count === 0 && f.fresh && hasLobby(f) && whySilent();
  return (
    <div class="door" aria-live="polite">
      {count > 0 && (
        <button type="button" class="fact lobby-key on" onClick={() => desk.show(hasLobby(f) ? "lobby" : "afar")}>
          <b>{say(referred ? "desk.door_referred" : "desk.door_waiting", { count })}</b>
          <span>{names}</span>
        </button>
      )}
      {silent && <span class="fact"><Icon name="door" />{say(silent)}</span>}
    </div>
  );
}

function whySilent(): Key | undefined {
  if (sound.value === "off") return "desk.door_bell_off";
  return canRing.value ? undefined : "desk.door_bell_touch";
}
