/** Trying out picture and sound before the door. */

import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { Film } from "../../hub/client/media/Film.tsx";
import { DeviceChoices, Meter, SoundChoice } from "../../hub/client/media/Trying.tsx";
import { hearMyself } from "../../hub/client/media/devices.ts";
import { say } from "../../hub/client/media/words.ts";
import { DeskEdge } from "../../hub/client/parts/DeskEdge.tsx";
import { GoldKey } from "../../hub/client/parts/GoldKey.tsx";
import { Icon } from "../../hub/client/parts/Icon.tsx";
import { Key } from "../../hub/client/parts/Key.tsx";
import { operates } from "./joining.ts";
import { MyTime } from "./Microphone.tsx";
import { Panel, back } from "./Panel.tsx";
import type { Tablet } from "./tablet.ts";

/** Where the network is slower than this (ms), pictures only make it worse. */
const SLOW_MS = 400;

/** Before the door: my picture, my voice, which devices, and how good the network is. */
export function JoinView({ tablet }: { tablet: Tablet }): JSX.Element {
  const { joining } = tablet;
  const { devices, picture } = joining;
  useEffect(() => {
    if (devices.stream.peek() === undefined) void devices.open(picture.peek());
  }, []);
  const trouble = devices.trouble.value;
  const ready = devices.stream.value !== undefined;
  return (
    <Panel tablet={tablet} title={say("hybrid.lobby")}>
      <div class="lobby">
        <Film stream={devices.stream.value} label={say("hybrid.my_picture")} own />
        <div class="tries">
          <p>{say("hybrid.lobby_hint")}</p>
          {trouble && <p class="strip loss" role="alert"><Icon name="danger" /><b>{say(`hybrid.${trouble}`)}</b></p>}
          {!ready && trouble === undefined && <p role="status">{say("hybrid.allow")}</p>}
          <Meter devices={devices} label={say("hybrid.level")} />
          {operates(tablet.live) && <SoundChoice devices={devices} />}
          <DeviceChoices devices={devices} />
          <Myself stream={devices.stream.value} />
          <Network tablet={tablet} />
        </div>
      </div>
    </Panel>
  );
}

function enter(tablet: Tablet, picture: boolean): void {
  tablet.joining.picture.value = picture;
  void tablet.joining.enter().then(() => back(tablet));
}

/** The desk edge of the lobby: in with picture, in with sound only, or asking the browser once more. */
export function JoinEdge({ tablet }: { tablet: Tablet }): JSX.Element {
  const { devices } = tablet.joining;
  const ready = devices.stream.value !== undefined;
  return (
    <DeskEdge
      lead={<MyTime tablet={tablet} />}
      small={say("hybrid.not_seen")} bold={say(ready ? "hybrid.ready" : "hybrid.allow_short")}
      acts={ready && <Key look="tall" class="half" icon="microphone" onPress={() => enter(tablet, false)}>{say("hybrid.enter_sound_only")}</Key>}
      gold={ready
        ? <GoldKey mode="now" act="join" icon="screen" label={say("hybrid.enter")} onAct={() => enter(tablet, true)} />
        : <Key look="tall" class="half" onPress={() => void devices.open(true)}>{say("hybrid.try_again")}</Key>}
    />
  );
}

/** Records a few words and plays them back, so that nobody has to ask "can you hear me?" in the hall. */
function Myself({ stream }: { stream: MediaStream | undefined }): JSX.Element | null {
  const [stage, set] = useState<"speak" | "play" | undefined>(undefined);
  if (stream === undefined) return null;
  if (stage !== undefined) return <p class="trying" role="status"><Icon name={stage === "speak" ? "microphone" : "play"} /><b>{say(`hybrid.test_${stage}`)}</b></p>;
  return <Key icon="play" onPress={() => void hearMyself(stream, set)}>{say("hybrid.test")}</Key>;
}

function Network({ tablet }: { tablet: Tablet }): JSX.Element {
  const trip = tablet.live.trip.value;
  const told = trip === undefined ? say("hybrid.network_unknown") : say(trip > SLOW_MS ? "hybrid.network_slow" : "hybrid.network_good", { trip: Math.round(trip) });
  return <p class="k" role="status">{told}</p>;
}
