/** Below a verifiable vote and its result: the ballots, the box code, the way to verify, and the notice. */

import type { JSX } from "preact";
import { grouped, verifyPath } from "../box/codes.ts";
import { text } from "../catalogue.ts";
import { QrCode } from "../parts/QrCode.tsx";
import type { VotePart } from "../protocol.ts";
import { ballotWords, boxOf } from "./box-facts.ts";
import type { Picture } from "./picture.ts";
import { inTurn } from "./tracker-pages.ts";
import type { SceneProps } from "./Wall.tsx";
import { say } from "./words.ts";

/** The wall's own address may be localhost, so the hub names the one that phones reach. A replay is told none. */
export function VerifyCode({ picture: { served }, election }: { picture: Picture; election: string | undefined }): JSX.Element | null {
  const { origin } = document.body.dataset;
  return origin && served && election ? <QrCode text={origin + verifyPath(String(served), election)} label={say("hall.box.scan")} /> : null;
}

export function BoxCode({ code }: { code: string }): JSX.Element {
  return <p>{say("hall.box.code")} <b class="w-code">{grouped(code)}</b></p>;
}

export function BoxStrip({ picture, now, vote }: SceneProps & { vote: VotePart }): JSX.Element | null {
  if (!vote.verifiable) return null;
  const box = boxOf(picture.box, vote);
  const count = Object.keys(box?.objections ?? {}).length;
  const ballots = <p key="ballots">{ballotWords(vote)}</p>;
  const objected = <b key="objected" class="w-gilt">{say("hall.box.objections", { count })}</b>;
  return (
    <footer class="w-strip">
      <div>
        {inTurn(count > 0 ? [ballots, objected] : [ballots], 1, now.value)}
        {box?.code && <BoxCode code={box.code} />}
        <p>{text("words.unreviewed")}</p>
      </div>
      <VerifyCode picture={picture} election={picture.box?.past[vote.id]} />
    </footer>
  );
}
