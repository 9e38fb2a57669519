/** The sitting as it is seen at home, by a room's operator, and by whoever only watches. */

import type { ComponentChildren, JSX } from "preact";
import { DeviceMenu } from "../../../hub/client/media/DeviceMenu.tsx";
import { Key } from "../../../hub/client/parts/Key.tsx";
import { AgendaPanel } from "../AgendaPanel.tsx";
import { ConnectionRow } from "../Prejoin.tsx";
import { Proceeding } from "../NowPanel.tsx";
import { Panel } from "../Panel.tsx";
import type { Tablet } from "../tablet.ts";
import { showsResult } from "../voting-face.ts";
import { say } from "../words.ts";
import { shareAct } from "./acts.ts";
import type { Afar, AfarProps } from "./afar.ts";
import { Card } from "./Card.tsx";
import { Concerns, Myself } from "./Concerns.tsx";
import { fullScreen } from "./display.ts";
import { RoomPeople } from "./RoomPeople.tsx";
import { Clock, Stage } from "./Stage.tsx";
import { hasTurn, isUnheard } from "./state.ts";

/** Whether a page takes the picture's place: one that was opened, or a vote and its result. */
function isPaged({ tablet }: Afar): boolean {
  const { vote, agenda } = tablet.live.parts;
  if (tablet.view.value.is !== "now" || tablet.tab.value === "agenda") return true;
  return showsResult(vote.value, agenda.value, tablet.putAway.value);
}

/** `children` are the tablet's own page. */
export function AfarSitting({ afar, children }: AfarProps & { children: ComponentChildren }): JSX.Element {
  const { tablet } = afar;
  const state = afar.state.value;
  const paged = isPaged(afar);
  const calm = !paged && state.is === "listening";
  const grid = !paged && afar.layout.value === "gallery" && state.is !== "called";
  const filled = calm && fullScreen.value;
  const room = !paged && !filled && afar.facts.value.role === "operator";
  const looks = Object.entries({ af: true, paged, room, filled, gallery: grid && calm, unheard: isUnheard(state), stale: !tablet.fresh.value });
  return (
    <main class={looks.flatMap(([look, on]) => (on ? look : [])).join(" ")} data-state={state.is}>
      <Stage afar={afar} grid={grid} paged={paged} />
      {paged && <div class="af-page">{tablet.view.value.is === "now" && tablet.tab.value === "agenda" ? <AgendaPanel tablet={tablet} /> : children}</div>}
      {room && <Room afar={afar} />}
      <section class="af-side" tabIndex={0} aria-label={say("tablet.afar.column")}>
        <Concerns afar={afar} />
        <Share afar={afar} />
        {room ? <RoomDevices afar={afar} /> : <Column afar={afar} paged={paged} />}
      </section>
    </main>
  );
}

function Column({ afar, paged }: AfarProps & { paged: boolean }): JSX.Element {
  const state = afar.state.value;
  const { role, speech, moment, inside } = afar.facts.value;
  const speaks = speech !== undefined && hasTurn(state) && state.is !== "called";
  return (
    <>
      {role !== "watcher" && inside && !isUnheard(state) && <Myself afar={afar} />}
      {!paged && speaks && !isUnheard(state) && <div class="pn af-card af-clock" aria-hidden="true"><Clock afar={afar} speech={speech} /></div>}
      {!paged && !speaks && moment === "open" && <Proceeding tablet={afar.tablet} />}
    </>
  );
}

function Share({ afar }: AfarProps): JSX.Element | null {
  const share = shareAct(afar);
  const { is } = afar.state.value;
  return share && is !== "called" && is !== "cut" ? <Key icon="screen" onPress={share.onAct}>{share.label}</Key> : null;
}

function Room({ afar }: AfarProps): JSX.Element {
  const { tablet } = afar;
  return (
    <>
      <section class="af-side af-people" tabIndex={0} aria-label={say("tablet.afar.room_people")}><RoomPeople tablet={tablet} /></section>
      <Myself afar={afar}>
        {afar.facts.value.inside && <Key icon="camera" onPress={() => { tablet.view.value = { is: "devices" }; }}>{say("tablet.afar.room_camera")}</Key>}
      </Myself>
    </>
  );
}

function RoomDevices({ afar }: AfarProps): JSX.Element {
  return (
    <Card title={say("tablet.afar.room_devices")}>
      {afar.facts.value.inside ? <DeviceMenu devices={afar.tablet.joining.devices}><ConnectionRow tablet={afar.tablet} /></DeviceMenu> : <p>{say("tablet.afar.self_off")}</p>}
      <small>{say("tablet.afar.room_rule")}</small>
    </Card>
  );
}

export function DevicesView({ tablet }: { tablet: Tablet }): JSX.Element {
  return (
    <Panel tablet={tablet} title={say("tablet.afar.devices")}>
      <div class="af-devices"><DeviceMenu devices={tablet.joining.devices}><ConnectionRow tablet={tablet} /></DeviceMenu><p class="k">{say("tablet.afar.shortcut")}</p></div>
    </Panel>
  );
}
