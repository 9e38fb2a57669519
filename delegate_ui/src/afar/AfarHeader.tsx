/** The head of a screen afar: which session and who, the four views, the hour with the link. */

import type { JSX } from "preact";
import { Logo } from "../../../hub/client/parts/Icon.tsx";
import { Key } from "../../../hub/client/parts/Key.tsx";
import { LinkState } from "../../../hub/client/parts/LinkState.tsx";
import { Menu } from "../../../hub/client/parts/Menu.tsx";
import { linkShown } from "../../../hub/client/told.ts";
import { calling } from "../acts.ts";
import { CallSecretary, Marks, Time } from "../Header.tsx";
import { belongsTo, ownName, siteOf } from "../people.ts";
import { say } from "../words.ts";
import { menuActs, viewActs } from "./acts.ts";
import type { AfarProps } from "./afar.ts";
import { dotted } from "./places.ts";

export function AfarHeader({ afar }: AfarProps): JSX.Element {
  const { tablet } = afar;
  const { session, people, own } = tablet.live.parts;
  const link = linkShown(tablet.live.link.value, tablet.quarter.value);
  const name = ownName(people.value, own.value);
  const site = afar.facts.value.role === "operator" && siteOf(session.value, own.value?.room ?? "");
  const who = site ? dotted(say("tablet.afar.operator", { name }), session.value?.name) : dotted(name, belongsTo(people.value, own.value?.person ?? ""));
  return (
    <header class="af-top">
      <Logo />
      <div class="who"><b class="serif">{site ? say("tablet.afar.room_name", { name: site }) : session.value?.name}</b><span><Marks tablet={tablet} /><span class="af-me">{who}</span></span></div>
      {site ? <Calls afar={afar} /> : <Views afar={afar} />}
      <div class="af-hour"><Time tablet={tablet} />{link.kind !== "lost" && <LinkState link={link} />}</div>
      <Menu acts={menuActs(afar)} label={say("tablet.other_acts")} look="bare" />
    </header>
  );
}

function Views({ afar }: AfarProps): JSX.Element {
  return (
    <div class="af-views" role="group" aria-label={say("tablet.afar.views")}>
      {viewActs(afar).map(({ id, icon, on, label, onAct }) => <Key key={id} look="plain" icon={icon} pressed={on} onPress={onAct}><span>{label}</span></Key>)}
    </div>
  );
}

function Calls({ afar: { tablet } }: AfarProps): JSX.Element {
  return <><CallSecretary tablet={tablet} />{calling(tablet).map(({ id, label, onAct }) => <Key key={id} look="plain" icon="sliders" onPress={onAct}>{label}</Key>)}</>;
}
