/** Everybody's face and voice, and the shared screen. */

import type { JSX } from "preact";
import { Film, Voice } from "../../../hub/client/media/Film.tsx";
import { Icon } from "../../../hub/client/parts/Icon.tsx";
import type { Caller } from "../../../hub/client/protocol.ts";
import type { Call } from "./call.ts";
import { say } from "./words.ts";

/** Decibels below the maximum. */
const SPEECH_LEVEL = 45;

export function Grid({ call }: { call: Call }): JSX.Element {
  const callers = call.callers.value;
  const [sharer = ""] = callers.find(([, caller]) => caller.sharing) ?? [];
  const screen = call.streamOf(sharer, "screen");
  const label = say("call.screen_of", { name: call.nameOf(sharer) });
  const columns = {
    "--wide": String(Math.ceil(Math.sqrt(callers.length))),
    "--narrow": String(Math.min(3, Math.ceil(Math.sqrt(callers.length / 2)))),
  };
  return (
    <div class="call-stage">
      {screen && (
        <figure class="call-tile call-screen" key={sharer}>
          <Film stream={screen} label={label} muted />
          <figcaption>{label}</figcaption>
        </figure>
      )}
      <section class="call-grid" style={columns} tabIndex={0} aria-label={say("call.title")}>
        {callers.map(([person, caller]) => (
          <Tile key={person} call={call} person={person} caller={caller} />
        ))}
      </section>
      {call.receiver.incoming.value.voices.map(
        (stream, slot) => call.live.media.slots.value?.voices[slot] && <Voice key={slot} stream={stream} />,
      )}
    </div>
  );
}

function Tile({ call, person, caller }: { call: Call; person: string; caller: Caller }): JSX.Element {
  const { levels, slots } = call.live.media;
  const party = `person/${person}`;
  const own = person === call.person.value;
  const stream = own ? call.devices.stream.value : call.streamOf(person, "faces");
  const speaks = !caller.muted && (levels.value[party] ?? Infinity) <= SPEECH_LEVEL;
  const connected = own || slots.value?.gallery?.includes(party);
  const hand = call.hands.value.indexOf(person) + 1;
  return (
    <figure class={speaks ? "call-tile speaks" : "call-tile"}>
      <div class="call-blank">{connected ? <Icon name="camera_off" /> : say("call.away")}</div>
      {stream && caller.camera && <Film stream={stream} label={caller.name} own={own} muted />}
      {hand > 0 && (
        <b class="call-hand" aria-hidden="true">
          <Icon name="hand" />
          {hand}
        </b>
      )}
      <figcaption>
        {caller.muted && (
          <span role="img" aria-label={say("call.muted")}>
            <Icon name="mute" />
          </span>
        )}
        {call.nameOf(person)}
      </figcaption>
    </figure>
  );
}
