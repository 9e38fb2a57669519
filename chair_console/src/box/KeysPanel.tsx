/** Who holds a key and who has wiped it, with the acts that follow a verifiable vote. */

import type { JSX } from "preact";
import type { Desk } from "../desk.ts";
import { ListRow } from "../ListPanel.tsx";
import { Side, ToQueue } from "../Side.tsx";
import { say } from "../words.ts";
import { discharging, recalling } from "./afterwards.ts";
import { WayKeys } from "./BoxPanel.tsx";
import { holders } from "./holders.ts";

export function KeysPanel({ desk }: { desk: Desk }): JSX.Element {
  const f = desk.facts.value;
  const { stage, members = {} } = f.box?.sealing ?? {};
  const wiped = Object.values(members).every((one) => one.wiped) ? "desk.box.all_wiped" : "desk.box.wipe_advice";
  return (
    <Side desk={desk} class="lists" title={say("desk.box.keys")} head={desk.panel.value === "phase" && <ToQueue desk={desk} />} foot={<WayKeys desk={desk} ways={[recalling(f), discharging(f)]} />}>
      <div class="rows" tabIndex={0} role="group"><ol>{holders(f).map((row) => <ListRow key={row.person} desk={desk} row={row} />)}</ol></div>
      <p class="foot note" role="status">{say(stage === "discharged" ? wiped : "desk.box.keys_note")}</p>
    </Side>
  );
}
