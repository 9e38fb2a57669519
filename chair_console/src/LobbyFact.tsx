/** The lobby in the header: how many wait, their names from the newest on, and whether this desk can ring. */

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
  const [first, second] = count > 0 ? [say(referred ? "desk.door_referred" : "desk.door_waiting", { count }), names] : idleLines(f);
  return (
    <button type="button" class={`fact r lobby-key${count > 0 ? " on" : ""}`} onClick={() => desk.show(count > 0 && hasLobby(f) ? "lobby" : "afar")}>
      {count === 0 && <Icon name="door" />}
      <span aria-live="polite">
        <b>{count > 0 && <Icon name="door" />}{first}</b>
        <span>{second}</span>
      </span>
    </button>
  );
}

/** A bell that would stay silent is named while nobody waits: afterwards the key itself is lit. */
function idleLines(f: Facts): [string, string] {
  if (!f.fresh) return [say("desk.door"), say("desk.door_unknown")];
  const silent = hasLobby(f) && whySilent();
  return silent ? [say("desk.door_free"), say(silent)] : [say("desk.door"), say("desk.door_empty")];
}

function whySilent(): Key | undefined {
  if (sound.value === "off") return "desk.door_bell_off";
  return canRing.value ? undefined : "desk.door_bell_touch";
}
