/** After the close: my tracker, whether it is in the box's list, and where anybody can verify the vote. */

import type { JSX } from "preact";
import { verifyPath } from "../../../hub/client/box/codes.ts";
import { Icon } from "../../../hub/client/parts/Icon.tsx";
import type { Tablet } from "../tablet.ts";
import { pollOf } from "./device.ts";
import { Address, Code } from "./Parts.tsx";
import type { Finding } from "./receipts.ts";
import { returnedIn } from "./scrutiny.ts";
import { sayBox } from "./words.ts";

export function Receipt({ tablet, vote }: { tablet: Tablet; vote: string }): JSX.Element | null {
  const [booth, now, own] = [tablet.booth.value, pollOf(tablet.live), tablet.live.parts.own.value];
  const poll = now?.vote.id === vote && now.box.code && now.vote.stage !== "annulled" ? now : undefined;
  const election = poll?.box.election ?? tablet.live.parts.box.value?.past[vote];
  if (booth === undefined || election === undefined) return null;
  const receipt = booth.voter.receipts.of(vote);
  return (
    <div class="bx-pair bx-receipt">
      <div>
        {receipt && <><Found finding={booth.voter.receipts.about(receipt)} /><Code name={sayBox("booth.tracker")} code={receipt.tracker} /></>}
        {!receipt && (own?.ballot?.vote === vote || own?.past?.[vote]?.cast) && <p>{sayBox("booth.cast_elsewhere")}</p>}
        {poll?.box.code && <Code name={sayBox("booth.box_code_wall")} code={poll.box.code} />}
        {poll && <p class="k">{sayBox("booth.figures", { issued: poll.box.issued, returned: returnedIn(poll) })}</p>}
      </div>
      <Address path={verifyPath(booth.device.session, election, receipt?.tracker)} label={sayBox("booth.verify_link")} />
    </div>
  );
}

export function Found({ finding }: { finding: Finding | undefined }): JSX.Element {
  if (finding === undefined || finding === "acknowledged") return <p>{sayBox("booth.unchecked")}</p>;
  const good = finding === "listed";
  return <p class={good ? "bx-found" : "bx-found bx-bad"} role="status"><Icon name={good ? "done" : "danger"} /><b>{sayBox(`booth.found.${finding}`)}</b></p>;
}
