/** The committee seals the box: each member's state, and the fingerprint until the vote opens. */

import type { JSX } from "preact";
import { grouped } from "../box/codes.ts";
import { text } from "../catalogue.ts";
import type { SealingShape } from "../protocol.ts";
import { faultWords, membersOf, stateWord } from "./box-facts.ts";
import { inTurn } from "./tracker-pages.ts";
import { type SceneProps, Wall } from "./Wall.tsx";
import { say } from "./words.ts";

const ROWS = 5;

export function Sealing({ picture, now }: SceneProps): JSX.Element | null {
  const sealing = picture.box?.sealing;
  if (sealing === undefined) return null;
  return (
    <Wall picture={picture} now={now} name="sealing">
      <div><div class="w-kind">{picture.scene?.annulled && picture.scene.annulled_title === undefined ? say("hall.box.anew") : text("words.verifiable")}</div><h1 class="w-title">{say(`hall.box.stage.${sealing.stage}`)}</h1></div>
      <div class="w-box"><Fingerprint sealing={sealing} /></div>
      <ul class="w-members">
        {inTurn(membersOf(sealing), ROWS, now.value).map((one) => (
          <li key={one.person} class="w-ends"><b>{one.name}</b><span class={one.mood === "done" ? "" : "w-gilt"}>{stateWord(one)}</span></li>
        ))}
      </ul>
      <p class="w-quiet">{text("words.unreviewed")}</p>
    </Wall>
  );
}

function Fingerprint({ sealing }: { sealing: SealingShape }): JSX.Element {
  const fault = faultWords(sealing);
  if (fault) return <p class="w-fault w-gilt">{fault}</p>;
  if (sealing.fingerprint === undefined) return <p class="w-quiet">{say("hall.box.fingerprint_comes")}</p>;
  return <><p class="w-quiet">{say("hall.box.fingerprint")}</p><b class="w-code">{grouped(sealing.fingerprint)}</b></>;
}
