/** Before joining: my picture, what works and what does not, and the ways in. */

import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { DeviceMenu, DeviceRow } from "../../hub/client/media/DeviceMenu.tsx";
import { DeviceNotice } from "../../hub/client/media/DeviceNotice.tsx";
import { Film } from "../../hub/client/media/Film.tsx";
import { connectionFault } from "../../hub/client/media/connection-check.ts";
import { say, troubleWords } from "../../hub/client/media/device-words.ts";
import type { Devices } from "../../hub/client/media/devices.ts";
import { say as hybrid } from "../../hub/client/media/words.ts";
import { DeskEdge } from "../../hub/client/parts/DeskEdge.tsx";
import { GoldKey } from "../../hub/client/parts/GoldKey.tsx";
import { Icon } from "../../hub/client/parts/Icon.tsx";
import { Key } from "../../hub/client/parts/Key.tsx";
import type { SessionPart } from "../../hub/client/protocol.ts";
import { type Way, endings, mayJoin } from "./joining.ts";
import { MyTime } from "./Microphone.tsx";
import { covers, sittingAtHand } from "./page.ts";
import { Panel, back } from "./Panel.tsx";
import { ownName } from "./people.ts";
import type { Tablet } from "./tablet.ts";

/** Where the network is slower than this (ms), pictures only make it worse. */
const SLOW_MS = 400;

export function JoinView({ tablet }: { tablet: Tablet }): JSX.Element {
  const { devices, trying } = tablet.joining;
  useLayoutEffect(() => {
    trying.value = true;
    return () => { trying.value = false; };
  }, []);
  // A lobby that was left open must not keep the camera on after the sitting.
  const ended = endings(tablet.live);
  const over = useRef(ended).current < ended || !mayJoin(tablet.live);
  useLayoutEffect(() => { if (over) back(tablet); }, [over]);
  return (
    <div class="lobby">
      <Mirror tablet={tablet} />
      <Panel tablet={tablet} title={say("devices.lobby")}>
        <DeviceNotice devices={devices} />
        <DeviceMenu devices={devices}><ConnectionRow tablet={tablet} /></DeviceMenu>
        <p class="lobby-note">{say("devices.lobby_note")}</p>
      </Panel>
    </div>
  );
}

function Mirror({ tablet }: { tablet: Tablet }): JSX.Element {
  const { devices, picture, show } = tablet.joining;
  const { people, own } = tablet.live.parts;
  const seen = devices.camera.track.value !== undefined;
  return (
    <div class={seen ? "lobby-mirror" : "lobby-mirror unseen"}>
      <div class="lobby-picture">{seen ? <Film stream={devices.stream.value} label={say("devices.mirror")} own /> : <Icon name="camera_off" />}</div>
      <div class="lobby-band">
        <p><b>{ownName(people.value, own.value)}</b> <span>{say(seen ? "devices.mirror_private" : "devices.mirror_none")}</span></p>
        <Key onPress={() => show(!picture.value)}>{say(picture.value ? "devices.camera_off" : "devices.camera_on")}</Key>
      </div>
    </div>
  );
}

export function ConnectionRow({ tablet }: { tablet: Tablet }): JSX.Element {
  const trip = tablet.live.trip.value;
  const state = !tablet.fresh.value ? "lost" : trip === undefined ? "unknown" : trip > SLOW_MS ? "slow" : "good";
  const verdict = ({ lost: "faulty", slow: "faulty", good: "good", unknown: undefined } as const)[state];
  const fault = faultOf(tablet);
  if (fault) return <DeviceRow icon="link" name={say("devices.line")} state={fault} verdict="faulty" />;
  // The hub answers, but that says nothing yet about sound and video.
  if (state === "good" && ["joining", "broken"].includes(tablet.joining.receiver.state.value)) return <DeviceRow icon="link" name={say("devices.line")} state={hybrid("hybrid.check_trying")} verdict={undefined} />;
  return <DeviceRow icon="link" name={say("devices.line")} state={say(`devices.line_${state}`)} verdict={verdict} />;
}

function faultOf({ live, joining, fresh }: Tablet): string | undefined {
  return fresh.value ? connectionFault(live.media, joining.receiver) : undefined;
}

/** The worst that is known of the devices. */
function verdictOn({ microphone, camera, meter }: Devices): string {
  if (microphone.trouble.value) return troubleWords("microphone", microphone.trouble.value).what;
  if (meter.silent.value) return say("devices.verdict_silent");
  if (camera.trouble.value) return troubleWords("camera", camera.trouble.value).what;
  const opening = [microphone, camera].some((one) => one.wanted.value && (!one.track.value || one.stalled.value));
  return say(opening || !meter.hears.value ? "devices.verdict_trying" : "devices.verdict_good");
}

function sittingLine(session: SessionPart | undefined): string | undefined {
  const sitting = session && sittingAtHand(session, undefined);
  if (sitting === undefined) return undefined;
  if (sitting.stage === "planned" && !sitting.starts.includes("T")) return sitting.title;
  const day = `${Number(sitting.starts.slice(8, 10))}/${Number(sitting.starts.slice(5, 7))}`;
  return say(`devices.sitting_${sitting.stage}`, { title: sitting.title, day, time: sitting.starts.slice(11, 16) });
}

/** Both ways in are always open; without a microphone the gold one is to listen. */
export function JoinEdge({ tablet }: { tablet: Tablet }): JSX.Element {
  const { devices, picture } = tablet.joining;
  const { session, vote, own } = tablet.live.parts;
  const by = (way: Way) => (): void => {
    tablet.joining.enter(way);
    back(tablet);
  };
  const sent = !picture.value ? "sound" : devices.camera.track.value ? "picture" : "later";
  const full = { icon: "door", label: say("devices.enter"), reason: say(`devices.enter_${sent}`), onAct: by(picture.value ? "picture" : "sound") } as const;
  const listen = { icon: "loudspeaker", label: say("devices.listen"), reason: say("devices.listen_hint"), onAct: by("listen") } as const;
  const [gold, other] = devices.microphone.trouble.value ? [listen, full] : [full, listen];
  return (
    <DeskEdge
      stateFirst lead={<MyTime tablet={tablet} />}
      bold={faultOf(tablet) ? hybrid("hybrid.check_failed") : verdictOn(devices)} small={sittingLine(session.value)}
      acts={<Key key={other.icon} look="tall" icon={other.icon} onPress={other.onAct}>{other.label}</Key>}
      gold={<GoldKey mode="now" act={`join:${gold.icon}`} enter={!covers(vote.value, own.value)} {...gold} />}
    />
  );
}
