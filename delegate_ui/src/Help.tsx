/** The manual on a tablet. A vote covers it as it covers any view. */

import type { JSX } from "preact";
import { text } from "../../hub/client/catalogue.ts";
import { HOME } from "../../hub/client/media/party.ts";
import { Manual } from "../../hub/client/parts/Manual.tsx";
import { Panel } from "./Panel.tsx";
import type { Tablet } from "./tablet.ts";

function pageFor({ live }: Tablet): string {
  const own = live.parts.own.value;
  if (own?.roles.includes("room_operator")) return "remote-room";
  return own?.room === HOME || own?.roles.includes("observer") ? "from-home" : "delegate";
}

export function ManualView({ tablet }: { tablet: Tablet }): JSX.Element {
  return <Panel tablet={tablet} title={text("words.manual")}><Manual first={pageFor(tablet)} /></Panel>;
}
