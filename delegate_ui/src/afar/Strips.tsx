/** The lines under the head that are about sound and picture, the hall in a corner of a vote, and everybody's voice. */

import type { ComponentChildren, JSX } from "preact";
import { DeviceNotice } from "../../../hub/client/media/DeviceNotice.tsx";
import { Voice } from "../../../hub/client/media/Film.tsx";
import { say as hybrid, turned } from "../../../hub/client/media/words.ts";
import { Icon, type IconName } from "../../../hub/client/parts/Icon.tsx";
import { Key } from "../../../hub/client/parts/Key.tsx";
import { mayJoin } from "../joining.ts";
import type { Tablet } from "../tablet.ts";
import { said, say } from "../words.ts";
import type { AfarProps } from "./afar.ts";
import { MicrophoneKey, leadsIn } from "./AfarEdge.tsx";
import { captionOf } from "./places.ts";
import { Clock } from "./Stage.tsx";
import { hasTurn, offersJoining } from "./state.ts";
import { Frame } from "./Tiles.tsx";

function Strip({ icon, text, alert, children }: { icon: IconName; text: string; alert?: boolean; children?: ComponentChildren }): JSX.Element {
  return <div class="strip afar" role={alert ? "alert" : "status"}><Icon name={icon} /><div><b>{text}</b></div>{children}</div>;
}

export function AfarStrips({ afar }: AfarProps): JSX.Element {
  const { note, tablet } = afar;
  const { sender, devices } = tablet.joining;
  if (!afar.shown.value) return <WayIn afar={afar} />;
  return (
    <>
      {note.value && <Strip icon="bell" text={say(note.value)} alert><Key onPress={() => { note.value = undefined; }}>{say("tablet.notice_mark")}</Key></Strip>}
      {sender.state.value === "broken" && tablet.fresh.value && <Strip icon="lost" text={turned(sender.reason.value)} />}
      {sender.shared.value && <Strip icon="screen" text={hybrid("hybrid.sharing")}><Key icon="close" onPress={() => void sender.share(undefined)}>{hybrid("hybrid.share_end")}</Key></Strip>}
      <DeviceNotice devices={devices} />
    </>
  );
}

/** Watching begins with a press: a guest's tablet in the hall must not start to sound by itself. */
function WayIn({ afar }: AfarProps): JSX.Element | null {
  const { live, view, joining } = afar.tablet;
  const { role, moment } = afar.facts.value;
  if (role === "watcher" && (moment === "open" || moment === "break")) {
    return <Strip icon="screen" text={say("tablet.afar.watch_hint")}><Key icon="play" onPress={() => joining.watch()}>{say("tablet.afar.watch")}</Key></Strip>;
  }
  if (!mayJoin(live) || !offersJoining(afar.facts.value) || view.value.is === "join" || (view.value.is === "now" && leadsIn(afar))) return null;
  return <Strip icon="screen" text={say("tablet.afar.self_off")}><Key icon="screen" onPress={() => { view.value = { is: "join" }; }}>{hybrid("hybrid.join")}</Key></Strip>;
}

/** Over a vote: the hall small, and the key of a microphone that may be heard. */
export function SmallStage({ afar }: AfarProps): JSX.Element | null {
  const { live, joining } = afar.tablet;
  const { inside, admitted, speech, soundless } = afar.facts.value;
  const state = afar.state.value;
  if (!inside || !admitted) return null;
  const party = live.media.slots.value?.stage[0];
  const plain = state.is === "listening" && !soundless;
  return (
    <div class={plain ? "af-small plain" : "af-small"}>
      {party && <Frame stream={joining.receiver.incoming.value.stage[0]} name={captionOf(live, party).name} />}
      <p>{plain ? say("tablet.afar.vote_sound") : said(state.told.bold)}</p>
      {speech && <Clock afar={afar} speech={speech} />}
      {hasTurn(state) && <MicrophoneKey afar={afar} />}
    </div>
  );
}

/** Whatever else stands on the screen. */
export function Voices({ tablet }: { tablet: Tablet }): JSX.Element {
  const { stage, voices } = tablet.joining.receiver.incoming.value;
  return <div class="voices">{[...stage, ...voices].map((stream, place) => <Voice key={place} stream={stream} />)}</div>;
}
