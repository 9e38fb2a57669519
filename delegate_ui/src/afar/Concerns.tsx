/** The boxes that tell what concerns me just now: the lobby, whether I am heard, a cut, a weak line, my own picture. */

import type { ComponentChildren, JSX } from "preact";
import { moment, span } from "../../../hub/client/format.ts";
import { connectionFault } from "../../../hub/client/media/connection-check.ts";
import { deviceName } from "../../../hub/client/media/device-words.ts";
import { Meter } from "../../../hub/client/media/Trying.tsx";
import { say as hybrid } from "../../../hub/client/media/words.ts";
import { Key } from "../../../hub/client/parts/Key.tsx";
import { beginWriting } from "../acts.ts";
import { say } from "../words.ts";
import { postpone } from "./acts.ts";
import type { Afar, AfarProps } from "./afar.ts";
import { Card, Row } from "./Card.tsx";
import { captionOf, ownParty } from "./places.ts";
import { hasTurn, isUnheard } from "./state.ts";
import { Frame } from "./Tiles.tsx";

const at = (us: number): string => say("tablet.afar.at", { time: moment(us / 1000) });

export function Concerns({ afar }: AfarProps): JSX.Element {
  const state = afar.state.value;
  const { role, microphone, inside, moment: now } = afar.facts.value;
  const fault = connectionFault(afar.tablet.live.media, afar.tablet.joining.receiver);
  return (
    <>
      {fault && <Card title={hybrid("hybrid.check_failed")} loss><p>{fault}</p></Card>}
      {state.is === "waiting" && <InLobby afar={afar} />}
      {hasTurn(state) && state.is !== "called" && <Hearing afar={afar} />}
      {state.is === "silent" && <OtherMicrophones afar={afar} />}
      {state.is === "cut" && <CutOff afar={afar} />}
      {now === "open" && afar.spared.value.length > 0 && <WeakLine afar={afar} />}
      {role === "person" && inside && now === "open" && microphone === "missing" && !hasTurn(state) && <NoMicrophone afar={afar} />}
    </>
  );
}

function InLobby({ afar }: AfarProps): JSX.Element {
  const { inLobby, seen: { value: seen } } = afar.tablet.live.media;
  const wait = inLobby.value?.wait;
  return (
    <Card title={say("tablet.afar.door_card")}>
      {wait ? <Row icon="bell" title={say("tablet.afar.door_listed")} note={at(wait.since)} /> : <Row icon="clock" title={say("tablet.afar.door_sending")} />}
      {seen && <Row icon="done" title={say(seen.presides ? "tablet.afar.door_chair" : "tablet.afar.door_secretary")} note={`${seen.name}, ${at(seen.at)}`} />}
      {wait && !seen && <Row icon="clock" title={say("tablet.afar.door_unseen")} />}
    </Card>
  );
}

function microphoneName({ tablet }: Afar): string {
  return deviceName("microphone", tablet.joining.devices.microphone.current.value);
}

function Level({ afar }: AfarProps): JSX.Element {
  return <Meter devices={afar.tablet.joining.devices} big={afar.state.value.tool === "mute"} />;
}

function Hearing({ afar }: AfarProps): JSX.Element {
  const { is } = afar.state.value;
  const { microphone, speech, role } = afar.facts.value;
  if (!isUnheard({ is })) {
    const title = say(`tablet.afar.${is === "heard" || is === "muted" ? is : "unconfirmed"}`);
    return <Card title={title} note={is === "heard" ? say("tablet.afar.heard_note") : undefined}><Level afar={afar} /><small>{microphoneName(afar)}</small></Card>;
  }
  const cause = is === "line" || is === "loudspeaker" ? is : microphone === "missing" ? "missing" : "silent";
  return (
    <Card title={say("tablet.afar.unheard")} loss>
      <p>{say(`tablet.afar.cause_${cause}`, { device: microphoneName(afar) })}</p>
      <Level afar={afar} />
      {speech && role === "person" && <Row icon="clock" title={say("tablet.afar.later")}><Key onPress={() => postpone(afar)}>{say("tablet.afar.keep_turn")}</Key></Row>}
    </Card>
  );
}

function OtherMicrophones({ afar }: AfarProps): JSX.Element | null {
  const { devices } = afar.tablet.joining;
  const others = devices.microphone.choices.value.filter(({ id }) => id !== devices.microphone.current.value?.id);
  if (others.length === 0) return null;
  return (
    <Card title={say("tablet.afar.others")}>
      {others.map((one) => (
        <Row key={one.id} icon="microphone" title={deviceName("microphone", one)} note={one.id === devices.spare.value?.id ? say("tablet.afar.spare_hears") : undefined}>
          <Key onPress={() => void devices.choose("microphone", one.id)}>{say("tablet.afar.choose")}</Key>
        </Row>
      ))}
    </Card>
  );
}

function CutOff({ afar }: AfarProps): JSX.Element {
  const { tablet } = afar;
  const cut = afar.cut.value;
  const { role } = afar.facts.value;
  const writes = role !== "operator" && tablet.live.parts.questioning.value?.respondent === undefined;
  return (
    <Card title={say("tablet.afar.cut")}>
      {cut && <p>{say("tablet.afar.cut_at", { time: moment(cut.at), spoken: span(cut.spoken), allowed: span(cut.allowed) })}</p>}
      {writes && <Key icon="page" onPress={() => beginWriting(tablet)}>{say("tablet.write")}</Key>}
    </Card>
  );
}

function WeakLine({ afar }: AfarProps): JSX.Element {
  return (
    <Card title={say("tablet.afar.weak_done")}>
      {([1, 2, 3] as const).map((step) => {
        const taken = afar.spared.value[step - 1];
        return taken !== undefined && <Row key={step} icon="done" title={say(`tablet.afar.weak_${step}`)} note={at(taken)} />;
      })}
      <Row icon="link" title={say("tablet.afar.weak_cure")} />
    </Card>
  );
}

function NoMicrophone({ afar }: AfarProps): JSX.Element {
  const { live, joining } = afar.tablet;
  const votes = live.parts.own.value?.may_vote === true;
  return (
    <Card title={say("tablet.afar.without")}>
      <Row icon="done" title={say(votes ? "tablet.afar.without_can" : "tablet.afar.without_follow")} />
      {votes && <Row icon="done" title={say("tablet.afar.without_hands")} />}
      <Row icon="mute" title={say("tablet.afar.without_cannot")} note={say("tablet.afar.without_cure")}>
        <Key onPress={() => joining.devices.open(joining.picture.value)}>{say("tablet.afar.search")}</Key>
      </Row>
    </Card>
  );
}

/** My own picture, and whether it goes anywhere. */
export function Myself({ afar, children }: AfarProps & { children?: ComponentChildren }): JSX.Element {
  const { live, joining: { devices, sparing } } = afar.tablet;
  const { is } = afar.state.value;
  const { admitted, moment: now, microphone, role } = afar.facts.value;
  const films = devices.camera.track.value !== undefined && sparing.level.value < 3;
  const picture = films && !admitted ? "door" : films && now === "open" ? "sent" : "unsent";
  return (
    <div class="pn af-card af-self">
      <Frame stream={devices.stream.value} name={captionOf(live, ownParty(live)).name} own />
      <div>
        <b>{ownTitle(afar)}</b>
        {(is === "called" || is === "waiting") && role === "person" && microphone !== "missing" && <Level afar={afar} />}
        <small>{say(`tablet.afar.self_${picture}`)}</small>
        {children}
      </div>
    </div>
  );
}

function ownTitle({ state, facts }: Afar): string {
  const { is, tool } = state.value;
  if (facts.value.role === "operator") return say("tablet.afar.room_picture");
  if (is === "paused") return say("tablet.afar.self_off");
  if (tool === "missing") return say("tablet.afar.tool_missing");
  return say(tool === "mute" ? "tablet.microphone_live" : "tablet.afar.tool_closed");
}
