/** The page on which the technician lets the wall sound, and reads what is proven of it. */

import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { Film } from "../../hub/client/media/Film.tsx";
import { Icon } from "../../hub/client/parts/Icon.tsx";
import { type SceneProps, Wall } from "../../hub/client/scenes/Wall.tsx";
import { say } from "../../hub/client/scenes/words.ts";
import type { Cameras } from "./cameras.tsx";
import type { Loudspeaker } from "./loudspeaker.ts";
import { sendTestPicture } from "./test-picture.ts";

interface SoundCheckProps extends SceneProps { cameras: Cameras; loudspeaker: Loudspeaker; room: string }

export function SoundCheck({ picture, now, cameras, loudspeaker, room }: SoundCheckProps): JSX.Element {
  const state = loudspeaker.state.value;
  const silent = state === "blocked" || state === "no_device";
  const connected = cameras.connected.value;
  return (
    <Wall picture={picture} now={now} name="sound" title={say("hall.check.title", { room: picture.session?.rooms[room]?.name ?? "" })}>
      <button type="button"><Horn silent={state !== "plays"} />{say(`hall.check.do_${state}`)}</button>
      <ul>
        <Row icon={<Icon name={connected ? "done" : "lost"} />} bad={!connected} what={say("hall.check.line")} how={say(connected ? "hall.check.connected" : cameras.offered.value ? "hall.check.unconnected" : "hall.check.off")} />
        <Pictures count={cameras.moving.value.length} />
        <Row icon={silent ? <Horn silent /> : <Icon name="done" />} bad={silent} what={say("hall.check.sound")} how={say(silent ? `hall.check.${state}` : "hall.check.allowed")} />
        <Row icon={<Horn />} what={say(silent ? "hall.check.after" : "hall.check.unheard")} how={say(silent ? "hall.check.after_how" : "hall.check.unheard_how")} />
        {loudspeaker.needsTouch && <Row icon={<Icon name="page" />} what={say("hall.check.policy")} how={say("hall.check.policy_how")} />}
      </ul>
      <p class="w-foot">{say(state === "plays" ? "hall.check.closes" : "hall.check.when")}</p>
    </Wall>
  );
}

/** No camera passes outside a sitting: until one does, a test picture stands in. */
function Pictures({ count }: { count: number }): JSX.Element {
  const what = say("hall.check.picture");
  if (count > 0) return <Row icon={<Icon name="done" />} what={what} how={say("hall.check.pictures", { count })} />;
  const able = globalThis.RTCRtpReceiver?.getCapabilities?.("video")?.codecs.some(({ mimeType }) => mimeType === "video/VP8") ?? "RTCRtpReceiver" in globalThis;
  return able ? <TestPicture what={what} /> : <Row icon={<Icon name="danger" />} bad what={what} how={say("hall.check.no_decoder")} />;
}

function TestPicture({ what }: { what: string }): JSX.Element {
  const [stream, receive] = useState<MediaStream>();
  const [moves, tell] = useState(false);
  useEffect(() => sendTestPicture(receive), []);
  return <Row icon={<Film stream={stream} label={what} muted onShown={tell} />} what={what} how={say(moves ? "hall.check.test_moves" : "hall.check.no_picture_yet")} />;
}

function Row({ icon, what, how, bad = false }: { icon: JSX.Element; what: string; how: string; bad?: boolean }): JSX.Element {
  return <li class={bad ? "w-bad" : undefined}>{icon}<div>{what}<small>{how}</small></div></li>;
}

export function Horn({ silent = false }: { silent?: boolean }): JSX.Element {
  const beside = silent ? "M17 9.5l5 5M22 9.5l-5 5" : "M16.5 9a4.5 4.5 0 0 1 0 6M19 6.5a8 8 0 0 1 0 11";
  return <svg class="ic" viewBox="0 0 24 24" aria-hidden="true"><path d={`M4 9.5v5h4l5 4v-13l-5 4z${beside}`} /></svg>;
}
