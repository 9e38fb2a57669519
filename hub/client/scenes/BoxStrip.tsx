/** Below a verifiable vote and its result: the ballots, the box code, the way to verify, and the notice. */

import type { JSX } from "preact";
import { grouped, verifyPath } from "../box/codes.ts";
import { text } from "../catalogue.ts";
import { QrCode } from "../parts/QrCode.tsx";
import type { VotePart } from "../protocol.ts";
import { ballotWords, boxOf } from "./box-facts.ts";
import type { Picture } from "./picture.ts";
import { say } from "./words.ts";

/** The wall's own address may be localhost, so the hub names the one that phones reach. A replay is told none. */
export function VerifyCode({ election }: { election: string | undefined }): JSX.Element | null {
  const { origin, served } = document.body.dataset;
  return origin && served && election ? <QrCode text={origin + verifyPath(served, election)} label={say("hall.box.scan")} /> : null;
}

export function BoxCode({ code }: { code: string }): JSX.Element {
  return <p>{say("hall.box.code")} <b class="w-code">{grouped(code)}</b></p>;
}

export function BoxStrip({ picture, vote }: { picture: Picture; vote: VotePart }): JSX.Element | null {
  if (!vote.verifiable) return null;
  const box = boxOf(picture.box, vote);
  const count = Object.keys(box?.objections ?? {}).length;
  return (
    <footer class="w-strip">
      <div>
        <p>{ballotWords(vote)}</p>
        <div class="w-ends">
          {box?.code && <BoxCode code={box.code} />}
          {count > 0 && <b class="w-gilt">{say("hall.box.objections", { count })}</b>}
        </div>
        <p>{text("words.unreviewed")}</p>
      </div>
      <VerifyCode election={picture.box?.past[vote.id]} />
    </footer>
  );
}
