/** The choice of how a vote is taken, with the notice that the verifiable kind carries. */

import type { JSX } from "preact";
import { sayBallot } from "../../../hub/client/sheet-words.ts";
import type { Facts } from "../facts.ts";
import { say } from "../words.ts";
import { type Taking, offered } from "./taking.ts";

const ANY: readonly Taking[] = ["named", "secret", "verifiable", "hands", "paper"];
const SECRET: readonly Taking[] = ["paper", "secret", "verifiable"];

function wordOf(taking: Taking, onPersons: boolean): string {
  if (taking === "verifiable") return say("words.verifiable");
  return onPersons && (taking === "paper" || taking === "secret") ? sayBallot(`ballots.form.${taking}`) : say(`desk.form_short.${taking}`);
}

export function Takings({ f, chosen, choose, onPersons = false, among = onPersons ? SECRET : ANY }: { f: Facts; chosen: Taking; choose: (taking: Taking) => void; onPersons?: boolean; among?: readonly Taking[] }): JSX.Element {
  return (
    <fieldset class="picks">
      <legend>{onPersons ? sayBallot("ballots.form.how") : say("desk.how_taken")}</legend>
      {offered(f, among).map((one) => (
        <label class="pick" key={one}>
          <input type="radio" name="form" checked={chosen === one} onChange={() => choose(one)} /><span>{wordOf(one, onPersons)}</span>
        </label>
      ))}
      {chosen === "verifiable" && <p class="unreviewed" role="status">{say("words.unreviewed")}</p>}
    </fieldset>
  );
}
