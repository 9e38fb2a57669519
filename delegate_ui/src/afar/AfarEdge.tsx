/** The edge of somebody afar: the tools on every page, my state, at most one key and the gold one. */

import type { JSX } from "preact";
import { HOME } from "../../../hub/client/media/party.ts";
import { say as hybrid } from "../../../hub/client/media/words.ts";
import { GoldKey } from "../../../hub/client/parts/GoldKey.tsx";
import type { IconName } from "../../../hub/client/parts/Icon.tsx";
import { Key } from "../../../hub/client/parts/Key.tsx";
import { secretaryAct } from "../acts.ts";
import { Edge } from "../Edge.tsx";
import { covers } from "../page.ts";
import { nameOf } from "../people.ts";
import type { Standing } from "../standing.ts";
import { say } from "../words.ts";
import { postpone, pressGold } from "./acts.ts";
import { mayJoin } from "../joining.ts";
import { type Afar, type AfarProps, toggleMicrophone } from "./afar.ts";
import { whereabouts } from "./places.ts";
import { type AfarGold, hasTurn, isUnheard, unjoined } from "./state.ts";

/** A form keeps its own edge, unless the hall waits for me or can't hear me. */
export function AfarEdge({ afar, form }: AfarProps & { form: JSX.Element | undefined }): JSX.Element {
  const state = afar.state.value;
  const urgent = state.is === "called" || isUnheard(state);
  const gold = state.gold && <Gold afar={afar} name={state.gold} />;
  const instead = { told: state.told, gold, key: <SecondKey afar={afar} />, pressing: hasTurn(state) || gold !== undefined };
  return <div class="af-edge lacq"><Tools afar={afar} />{form && !urgent ? form : <Edge tablet={afar.tablet} instead={instead} />}</div>;
}

/** What the edge says while its gold key leads into the meeting. */
export function leadsIn({ tablet: { live, joining }, facts }: Afar): Standing | undefined {
  const own = live.parts.own.value;
  if (own === undefined || !mayJoin(live) || joining.inside.value) return undefined;
  return unjoined(facts.value, { atHome: whereabouts(live, own.person) === HOME, asked: own.request !== undefined });
}

export function UnjoinedEdge({ afar }: AfarProps): JSX.Element {
  const { tablet } = afar;
  const told = leadsIn(afar);
  if (told === undefined) return <Edge tablet={tablet} />;
  return <Edge tablet={tablet} instead={{ told, gold: <Gold afar={afar} name="join" />, key: <></>, pressing: false }} />;
}

const ICONS: Readonly<Partial<Record<AfarGold, IconName>>> = { join: "door", play: "play" };

function Gold({ afar, name }: AfarProps & { name: AfarGold }): JSX.Element {
  const { vote, own, people } = afar.tablet.live.parts;
  const { spare = "", next = "", speech } = afar.facts.value;
  return (
    <GoldKey
      mode={name === "finish" ? "allowed" : "now"} act={`${name}:${speech?.id ?? next}`} icon={ICONS[name] ?? "microphone"}
      reason={say(`tablet.afar.why_${name}`, { name: nameOf(people.value, next) })} label={say(`tablet.afar.gold_${name}`, { spare })}
      long={name === "spare"} enter={!covers(vote.value, own.value)} onAct={() => pressGold(afar, name)}
    />
  );
}

function SecondKey({ afar }: AfarProps): JSX.Element | null {
  const { tablet } = afar;
  const { key, is } = afar.state.value;
  if (is === "waiting" && tablet.live.allowed("CallSecretary")) {
    const { label, onAct } = secretaryAct(tablet);
    return <Key look="tall" class="half" icon="bell" onPress={onAct}>{label}</Key>;
  }
  if (key === undefined) return null;
  const press = key === "postpone" ? () => postpone(afar) : () => { tablet.joining.ready.value = false; };
  return <Key look="tall" class="half" icon={key === "postpone" ? "next" : "undo"} onPress={press}>{say(`tablet.afar.key_${key}`)}</Key>;
}

export function MicrophoneKey({ afar, look }: AfarProps & { look?: "square" }): JSX.Element {
  const { tool } = afar.state.value;
  const press = (): void => toggleMicrophone(afar);
  return (
    <Key
      {...(look && { look })} icon={tool === "mute" ? "microphone" : "mute"} class={tool === "mute" ? "af-microphone on" : "af-microphone"}
      shortcut="Control+D Meta+D" off={tool === "closed" || tool === "missing" ? "" : undefined} onPress={press} onWhy={press}
    >
      <span>{say(`tablet.afar.tool_${tool}`)}</span>
    </Key>
  );
}

function Tools({ afar }: AfarProps): JSX.Element | null {
  const { tablet } = afar;
  const { joining, view } = tablet;
  if (!afar.facts.value.inside || afar.facts.value.role === "watcher") return null;
  const films = joining.picture.value && joining.devices.camera.trouble.value === undefined;
  // A camera that is wanted and fails is explained, and tried again, among the devices.
  const fails = joining.picture.value && !films;
  const camera = (): void => { if (fails) view.value = { is: "devices" }; else joining.show(!films); };
  return (
    <div class="af-tools" role="group" aria-label={say("tablet.afar.tools")}>
      <MicrophoneKey afar={afar} look="square" />
      <Key look="square" icon={films ? "camera" : "camera_off"} onPress={camera}><span>{fails ? say("tablet.afar.tool_no_picture") : hybrid(films ? "hybrid.camera_off" : "hybrid.camera_on")}</span></Key>
    </div>
  );
}
