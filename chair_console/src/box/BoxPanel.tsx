/** Below a verifiable vote: what to do, what to read aloud, and the other ways on. */

import type { JSX } from "preact";
import { grouped } from "../../../hub/client/box/codes.ts";
import { Key } from "../../../hub/client/parts/Key.tsx";
import type { VotePart } from "../../../hub/client/protocol.ts";
import { boxOf, objectionWords } from "../../../hub/client/scenes/box-facts.ts";
import { mayDo } from "../asking.ts";
import type { Desk } from "../desk.ts";
import { say, told } from "../words.ts";
import type { BoxLead } from "./lead.ts";
import { type BoxWay, boxWays } from "./ways.ts";

export function BoxPanel({ desk, vote, lead }: { desk: Desk; vote: VotePart; lead: BoxLead }): JSX.Element {
  const f = desk.facts.value;
  return (
    <section class="pn box-lead">
      <div class="scrolls" tabIndex={0} role="region" aria-label={say("words.verifiable")}>
        {objectionWords(boxOf(f.box, vote), f.people).map((one) => <p key={one} class="box-trouble" role="alert"><b>{one}</b></p>)}
        <p class={lead.trouble ? "box-trouble" : "sub"} role="status">{told(lead.advice)}</p>
        {lead.aloud && <p><b>{say("desk.box.read")}</b> <span class="serif">{f.scene?.annulled && (f.scene.annulled_title === undefined || f.vote?.stage === "annulled") && `${say("desk.box.aloud_anew")} `}{told(lead.aloud)}</span></p>}
        {lead.code && <b class="box-code">{grouped(lead.code)}</b>}
      </div>
      <div class="ways-on"><WayKeys desk={desk} ways={boxWays(f, vote)} /></div>
    </section>
  );
}

export function WayKeys({ desk, ways }: { desk: Desk; ways: readonly (BoxWay | undefined)[] }): JSX.Element {
  const f = desk.facts.value;
  return <>{ways.map((way) => way && f.fresh && mayDo(f, way.does) && <Key key={way.label[0]} onPress={() => desk.run(way.does)}>{told(way.label)}</Key>)}</>;
}
