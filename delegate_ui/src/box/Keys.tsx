/** The page of a member of the counting committee: the step at hand, the code to compare, and how far the others are. */

import type { JSX } from "preact";
import { text } from "../../../hub/client/catalogue.ts";
import { Key } from "../../../hub/client/parts/Key.tsx";
import { Panel } from "../Panel.tsx";
import type { BoothProps } from "./booth.ts";
import { type Duty, type Known, progressOf } from "./duty.ts";
import type { Keeper } from "./keeper.ts";
import { Code, Working } from "./Parts.tsx";
import { Found } from "./Receipt.tsx";
import { returnedIn } from "./scrutiny.ts";
import { mishapText, sayBox, waitText } from "./words.ts";

const BAD: ReadonlySet<Duty> = new Set(["broken", "objected", "hopeless"]);
/** Steps that no press begins, and so none repeats. */
const UNPRESSED: ReadonlySet<Duty> = new Set(["dealing", "objected", "wiped"]);

function hintOf(duty: Duty, { sealing, poll, person, objection }: Known): string {
  const { threshold, order, members, fault, fault_by } = sealing;
  const objected = objection ?? poll?.box.objections[person];
  const why = fault ? text(`words.sealing_fault.${fault}`) : objected ? text(`words.objection.${objected}`) : "";
  return sayBox(`booth.hint.${duty}`, { threshold, count: order.length, fatal: order.length - threshold + 1, name: members[fault_by ?? ""]?.name ?? "", why });
}

export function KeysView({ tablet, booth }: BoothProps): JSX.Element | null {
  const { keeper, device } = booth;
  const [known, duty, mishap] = [keeper.known.value, keeper.duty.value, mishapText(keeper.mishap.value)];
  if (known === undefined || duty === undefined) return null;
  return (
    <Panel tablet={tablet} title={sayBox("booth.keys")}>
      <div class="bx-keys" data-duty={duty}>
        <div>
          <h3 class={BAD.has(duty) ? "serif bx-bad" : "serif"} aria-live="polite">{sayBox(`booth.duty.${duty}`)}</h3>
          {mishap && <p class="bx-bad" role="alert"><b>{mishap}</b></p>}
          {mishap && UNPRESSED.has(duty) && <Key onPress={() => { device.tries.value += 1; }}>{sayBox("booth.retry")}</Key>}
          <Compared known={known} />
          {hintOf(duty, known).split("\n").map((line) => <p key={line}>{line}</p>)}
          {(keeper.busy.value || (duty === "dealing" && !mishap)) && <Working label={sayBox("booth.working")} />}
          {duty !== "objected" && <Checked keeper={keeper} />}
        </div>
        <Aside tablet={tablet} booth={booth} known={known} />
      </div>
    </Panel>
  );
}

function Compared({ known: { poll, fingerprint, code } }: { known: Known }): JSX.Element | null {
  if (poll === undefined) return fingerprint ? <Code large name={sayBox("booth.fingerprint")} code={fingerprint} /> : null;
  return (
    <>
      <p class="bx-figures">{sayBox("booth.figures", { issued: poll.box.issued, returned: returnedIn(poll) })}</p>
      {code && <Code large name={sayBox("booth.box_code")} code={code} />}
    </>
  );
}

function Aside({ booth, known }: BoothProps & { known: Known }): JSX.Element {
  const [{ sealing, poll }, finding] = [known, booth.voter.receipts.finding.value];
  const rows = sealing.order.map((who) => {
    const one = sealing.members[who];
    return one && <li key={who}><b class="serif">{one.name}</b> <span>{sayBox(`booth.member.${progressOf(known, who, one)}`)}</span></li>;
  });
  return (
    <div>
      {poll && <p class="serif">{poll.vote.title}</p>}
      {poll && <p>{waitText(poll.box)}</p>}
      {sealing.stage !== "broken" && <ol class="bx-members">{rows}</ol>}
      {poll?.box.code && finding && <Found finding={finding} />}
      <p class="k">{text("words.verifiable")}. {text("words.unreviewed")}</p>
    </div>
  );
}

/** How far this device is with the ballots. */
export function Checked({ keeper }: { keeper: Keeper }): JSX.Element | null {
  const [scrutiny, known] = [keeper.scrutiny.value, keeper.known.value];
  if (scrutiny === undefined || known?.poll === undefined) return null;
  if (known.objection) return <p class="bx-bad" role="alert"><b>{hintOf("objected", known)}</b></p>;
  const checked = scrutiny.checked.value;
  const of = Math.max(checked, returnedIn(known.poll));
  return (
    <>
      <Working label={sayBox("booth.checked", { checked, of })} value={checked} max={Math.max(of, 1)} />
      {scrutiny.starved.value && checked < of && <p role="status">{sayBox("booth.starved")}</p>}
    </>
  );
}
