/** Those who wait in the lobby, each with face, name and a key that lets them in. */

import type { JSX } from "preact";
import { useEffect, useMemo, useRef } from "preact/hooks";
import { span } from "../../hub/client/format.ts";
import { Film } from "../../hub/client/media/Film.tsx";
import { createReceiver } from "../../hub/client/media/receiver.ts";
import type { MediaWire } from "../../hub/client/media/wire.ts";
import { Key } from "../../hub/client/parts/Key.tsx";
import { type Afar, afarOf } from "./afar.ts";
import type { Desk } from "./desk.ts";
import { MOST_AT_ONCE, admitting, inLine, slotted } from "./lobby.ts";
import { shortGroup } from "./lists.ts";
import { Side } from "./Side.tsx";
import { say, told } from "./words.ts";

const MOST_FACES = 9;

export function LobbyPanel({ desk }: { desk: Desk }): JSX.Element {
  const { media } = desk.live;
  const waiting = inLine(afarOf(desk.facts.value, media.link.value), media.lobby.value);
  const films = useFaces(media, waiting.filter((one) => sends(media, one) && !one.soundOnly).map(({ key }) => key));
  const count = waiting.length;
  useEffect(() => { if (count === 0) desk.show("afar"); }, [count]);
  return (
    <Side desk={desk} class="in-lobby" title={say("desk.door_waiting", { count })} foot={desk.facts.value.fresh && <Keys desk={desk} waiting={waiting.slice(0, MOST_AT_ONCE)} />}>
      <ol class="rows" tabIndex={0}>
        {waiting.map((one) => <Waiting key={one.key} desk={desk} one={one} film={films.get(one.key)} />)}
      </ol>
    </Side>
  );
}

function sends(media: MediaWire, { key, frozen }: Afar): boolean {
  return !frozen && media.link.value?.connected.includes(key) === true;
}

function useFaces(media: MediaWire, wanted: readonly string[]): ReadonlyMap<string, MediaStream | undefined> {
  const receiver = useMemo(() => createReceiver(media), [media]);
  useEffect(() => {
    void receiver.start({ stage: 0, voices: 0, faces: MOST_FACES, lobby: true });
    return () => receiver.stop();
  }, [receiver]);
  const slots = useRef<readonly string[]>([]);
  slots.current = slotted(slots.current, wanted, MOST_FACES);
  if (receiver.state.value === "on") receiver.look(slots.current);
  return new Map(wanted.map((key) => [key, receiver.incoming.value.faces[slots.current.indexOf(key)]]));
}

function Keys({ desk, waiting }: { desk: Desk; waiting: readonly Afar[] }): JSX.Element {
  const refer = (): void => {
    desk.live.media.say({ say: "saw", parties: waiting.map(({ key }) => key), refer: true });
    desk.show("phase");
  };
  return (
    <>
      {desk.facts.value.own?.roles.includes("presiding")
        ? <Key onPress={refer}>{say("desk.door_refer")}</Key>
        : <Key onPress={() => desk.show("afar")}>{say("desk.afar")}</Key>}
      {waiting.length > 1 && <Key icon="done" onPress={() => desk.run({ command: admitting(waiting) })}>{say("desk.admit_all", { count: waiting.length })}</Key>}
    </>
  );
}

function Waiting({ desk, one, film }: { desk: Desk; one: Afar; film: MediaStream | undefined }): JSX.Element {
  const f = desk.facts.value;
  const wait = desk.live.media.lobby.value[one.key];
  const whose = one.kind === "room" ? say("desk.afar_room_count", { present: one.present ?? 0, total: one.total ?? 0 }) : told(shortGroup(f, one.id));
  const time = wait && say("desk.door_since", { time: span(Math.max(0, f.now - wait.since) / 1000) });
  const sent = sends(desk.live.media, one);
  const devices = wait?.listens ? "desk.door_listens" : !sent ? "desk.door_nothing" : one.soundOnly ? "desk.door_sound" : "desk.door_both";
  return (
    <li>
      {sent && !one.soundOnly && <div class="face">{film && <Film stream={film} label={one.name} muted />}</div>}
      <div>
        <b data-waits={one.key}>{one.name}</b>
        <p>{[whose, one.place, time].filter(Boolean).join(" · ")}</p>
        <p>{say(devices)}</p>
      </div>
      {f.fresh && <Key label={`${say("desk.admit")}: ${one.name}`} onPress={() => desk.run({ command: admitting([one]) })}>{say("desk.admit")}</Key>}
    </li>
  );
}
