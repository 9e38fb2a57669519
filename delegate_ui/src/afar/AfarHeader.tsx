/** The tablet's header from afar. The picture has the agenda's place, so the agenda has a key. */

import type { JSX } from "preact";
import { Logo } from "../../../hub/client/parts/Icon.tsx";
import { Key } from "../../../hub/client/parts/Key.tsx";
import { Header } from "../Header.tsx";
import { narrow } from "../narrow.ts";
import { siteOf } from "../people.ts";
import { say } from "../words.ts";
import { agendaAct, menuActs } from "./acts.ts";
import type { AfarProps } from "./afar.ts";

export function AfarHeader({ afar }: AfarProps): JSX.Element {
  const { tablet } = afar;
  const { session, own } = tablet.live.parts;
  const site = afar.facts.value.role === "operator" ? siteOf(session.value, own.value?.room ?? "") : undefined;
  const agenda = agendaAct(tablet);
  return (
    <Header
      tablet={tablet}
      lead={site && <><Logo /><div class="who"><b>{say("tablet.afar.room_name", { name: site })}</b></div></>}
      keys={<Key look="plain" icon="agenda" class="to-agenda" pressed={agenda.on} onPress={agenda.onAct}><span>{agenda.label}</span></Key>}
      acts={[...(narrow.value ? [agenda] : []), ...menuActs(afar)]}
    />
  );
}
