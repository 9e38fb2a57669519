/** Stands over the desk after the journal has lost events, until the chair goes on. */

import type { JSX } from "preact";
import { Icon } from "../../hub/client/parts/Icon.tsx";
import { Key } from "../../hub/client/parts/Key.tsx";
import type { LossShape } from "../../hub/client/protocol.ts";
import type { Desk } from "./desk.ts";
import { inGroup } from "./facts.ts";
import { acceptLoss, lossReport } from "./loss.ts";
import { say, told } from "./words.ts";

export function LossBanner({ desk, loss }: { desk: Desk; loss: LossShape }): JSX.Element {
  const f = desk.facts.value;
  const { headline, notes, lines } = lossReport(loss, f.votes);
  const mayAnnul = f.may("AcceptLoss") && !inGroup(f) && loss.votes.some((vote) => vote.may_continue);
  return (
    <div class="away loss" role="alert">
      <Icon name="danger" />
      <div tabIndex={0}>
        <b>{told(headline)}</b> <span>{notes.map(told).join(" ")}</span>
        <ul>
          {lines.map((line, index) => (
            <li key={index}>
              <b>{told(line.title)}</b>: {line.facts.map(told).join("; ")}.
            </li>
          ))}
        </ul>
      </div>
      {mayAnnul && <Key onPress={() => desk.run(acceptLoss(loss, true))}>{say("desk.loss_accept_annul")}</Key>}
    </div>
  );
}
