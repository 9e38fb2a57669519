/** The wall of the hall: the scene of the moment, over the one before it while they change. */

import type { ReadonlySignal } from "@preact/signals";
import type { JSX } from "preact";
import { RecordingMark } from "../../hub/client/media/RecordingMark.tsx";
import type { Caption } from "../../hub/client/protocol.ts";
import { NO_FILMS } from "../../hub/client/scenes/films.ts";
import { Scene } from "../../hub/client/scenes/Scene.tsx";
import { say } from "../../hub/client/scenes/words.ts";
import type { Cameras } from "./cameras.tsx";
import type { Loudspeaker } from "./loudspeaker.ts";
import type { Warning } from "./sound.ts";
import { SoundCheck } from "./SoundCheck.tsx";
import type { Stage } from "./stage.ts";

interface DisplayProps {
  stage: Stage; now: ReadonlySignal<number>; cameras: Cameras; recording: ReadonlySignal<boolean>;
  loudspeaker: Loudspeaker; warning: ReadonlySignal<Warning>; room: ReadonlySignal<string>;
  caption: ReadonlySignal<Caption | undefined>;
}

export function Display({ stage, now, cameras, recording, loudspeaker, warning, room, caption }: DisplayProps): JSX.Element {
  const layers = stage.layers.value;
  const films = cameras.films();
  const said = caption.value;
  return (
    <>
      <div class={`stage${recording.value ? " marked" : ""}${said ? " captioned" : ""}`}>
        {layers.map(({ id, key, picture }, place) => (
          <div key={id} class={id === 0 ? "layer" : "layer coming"} data-key={key} aria-hidden={place < layers.length - 1}>
            {warning.value === "page" && place === layers.length - 1
              ? <SoundCheck picture={picture} now={now} cameras={cameras} loudspeaker={loudspeaker} room={room.value} />
              : <Scene picture={picture} now={now} films={place === layers.length - 1 ? films : NO_FILMS} />}
          </div>
        ))}
      </div>
      <div class="recorded">
        <RecordingMark on={recording} />
      </div>
      {said && <div class="caption"><small>{say("hall.caption", { delay: said.delay ?? 0 })}</small><p lang="vi">{said.text}</p></div>}
      <cameras.Behind />
    </>
  );
}
