/** The call's page: its notices, the faces and the keys. */

import type { ComponentChildren, JSX } from "preact";
import { useState } from "preact/hooks";
import { troubleWords } from "../../../hub/client/media/device-words.ts";
import { connectionFault } from "../../../hub/client/media/connection-check.ts";
import { DeviceMenu } from "../../../hub/client/media/DeviceMenu.tsx";
import { DeviceNotice } from "../../../hub/client/media/DeviceNotice.tsx";
import { Film } from "../../../hub/client/media/Film.tsx";
import { blocked } from "../../../hub/client/media/playback.ts";
import { RecordingMark } from "../../../hub/client/media/RecordingMark.tsx";
import { canShare } from "../../../hub/client/media/sharing.ts";
import { turned } from "../../../hub/client/media/words.ts";
import { Logo } from "../../../hub/client/parts/Icon.tsx";
import { Key } from "../../../hub/client/parts/Key.tsx";
import { LinkState } from "../../../hub/client/parts/LinkState.tsx";
import { linkShown } from "../../../hub/client/told.ts";
import type { Call } from "./call.ts";
import { Grid } from "./Grid.tsx";
import { Panel, ScreenLink, Waiting } from "./Panel.tsx";
import { say } from "./words.ts";

export function Message({
  title,
  text,
  children,
}: {
  title: string;
  text: string;
  children?: ComponentChildren;
}): JSX.Element {
  return (
    <main class="call-message">
      <Logo />
      <h1 class="serif">{title}</h1>
      <p role="status">{text}</p>
      {children}
    </main>
  );
}

export function Room({ call }: { call: Call }): JSX.Element {
  const [chosen, choose] = useState<boolean>();
  const stage = call.stage.value;
  const title = call.part.value?.name ?? say("call.title");
  if (stage !== "inside" && stage !== "outside") {
    return (
      <Message title={title} text={say(`call.${stage}`)}>
        {stage !== "connecting" && (
          <a class="key" href="/">
            {say("call.home")}
          </a>
        )}
      </Message>
    );
  }
  const panel = chosen ?? (call.live.allowed("AnswerGuest") && innerWidth > 800);
  return (
    <div class="call">
      <header>
        <Logo />
        <h1 class="serif">{title}</h1>
        <RecordingMark on={call.live.media.recording} />
        <Link call={call} />
      </header>
      <main>
        <Notices call={call} />
        <div class="call-body">
          {stage === "inside" ? <Grid call={call} /> : <Preview call={call} />}
          {panel && <Panel call={call} />}
        </div>
      </main>
      <Keys call={call}>
        <Key icon="people" pressed={panel} onPress={() => choose(!panel)}>
          {say("call.more")}
        </Key>
      </Keys>
    </div>
  );
}

function Link({ call: { live } }: { call: Call }): JSX.Element {
  return <LinkState link={linkShown(live.link.value, live.now.value)} brief />;
}

function Preview({ call }: { call: Call }): JSX.Element {
  return (
    <div class="call-preview">
      <p role="status">{say("call.outside")}</p>
      {call.devices.camera.track.value && <Film stream={call.devices.stream.value} label={say("call.devices")} own />}
      <DeviceMenu devices={call.devices} />
    </div>
  );
}

function troubles({ live, devices, sender, receiver, sparing }: Call): string[] {
  const lines = [devices.microphone, devices.camera].flatMap(({ kind, trouble }) => {
    const words = trouble.value && troubleWords(kind, trouble.value);
    return words ? [`${words.what}. ${say(`call.without_${kind}`)} ${words.cure}`] : [];
  });
  if (sender.state.value !== "on" || receiver.state.value !== "on")
    lines.push(connectionFault(live.media, receiver) ?? turned(sender.reason.value || "busy"));
  if (blocked.value) lines.push(say("call.blocked"));
  if (sparing.level.value > 0) lines.push(say("call.weak"));
  return lines;
}

function Notices({ call }: { call: Call }): JSX.Element {
  const { live } = call;
  const faults = [call.error.value, ...(call.inside.value ? troubles(call) : [])].filter(Boolean);
  const hands = call.hands.value.map((person) => call.nameOf(person));
  const failing = live.allowed("RecordCall") && !["on", "starting"].includes(live.media.link.value?.recording ?? "");
  return (
    <div class="call-notices">
      <div role="alert">
        {faults.map((line) => (
          <p key={line}>{line}</p>
        ))}
      </div>
      <DeviceNotice devices={call.devices} />
      <div aria-live="polite">
        {call.part.value?.recording && (
          <p>
            {say("call.recording")} {failing && say("call.not_recording")}
          </p>
        )}
        {live.parts.vote.value?.stage === "open" && live.allowed("CastBallot") && (
          <p>
            <b>{say("call.vote")}</b>
            <ScreenLink call={call} screen="tablet" />
          </p>
        )}
        {call.sender.shared.value && <p>{say("call.you_share")}</p>}
        {hands.length > 0 && <p>{say("call.hands", { names: hands.join(", ") })}</p>}
        <Waiting call={call} />
      </div>
    </div>
  );
}

function Keys({ call, children }: { call: Call; children: ComponentChildren }): JSX.Element {
  const me = call.me.value;
  const muted = call.muted.value;
  const seen = call.seen.value;
  return (
    <footer class="lacq">
      <Key icon={muted ? "mute" : "microphone"} danger={muted} onPress={() => call.toggleMicrophone()}>
        {say(muted ? "call.unmute" : "call.mute")}
      </Key>
      <Key icon={seen ? "camera" : "camera_off"} danger={!seen} onPress={() => call.toggleCamera()}>
        {say(seen ? "call.camera_off" : "call.camera_on")}
      </Key>
      {me && (
        <Key icon="hand" onPress={() => void call.ask({ do: "ChangeCaller", hand: !me.hand })}>
          {say(me.hand ? "call.lower" : "call.raise")}
        </Key>
      )}
      {me && canShare() && (
        <Key icon="screen" onPress={() => void call.toggleScreen()}>
          {say(call.sender.shared.value ? "call.unshare" : "call.share")}
        </Key>
      )}
      {children}
      {me ? (
        <Key icon="leave" danger onPress={() => call.leave()}>
          {say("call.leave")}
        </Key>
      ) : (
        <Key icon="door" class="gold" onPress={() => void call.join()}>
          {say("call.join")}
        </Key>
      )}
    </footer>
  );
}
