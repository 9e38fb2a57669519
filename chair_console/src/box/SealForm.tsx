/** Who takes part in a new sealing, where the committee can spare a member. */

import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Desk } from "../desk.ts";
import { nameOf } from "../facts.ts";
import { FormFrame } from "../FormFrame.tsx";
import { say } from "../words.ts";
import { membersHere } from "./ways.ts";

export function SealForm({ desk }: { desk: Desk }): JSX.Element {
  const f = desk.facts.value;
  const here = membersHere(f);
  const { fault, fault_by: by } = f.box?.sealing ?? {};
  const [without, leaveOut] = useState(here.filter((person) => fault === "device" && person === by));
  const toggle = (person: string): void => leaveOut(without.includes(person) ? without.filter((one) => one !== person) : [...without, person]);
  return (
    <FormFrame desk={desk} title={say("desk.box.seal_again")} about={say("desk.box.seal_again_then")} submit={say("desk.box.seal_again")} onSubmit={() => desk.ask({ do: "BeginSealing", without })}>
      <fieldset class="picks tall"><legend>{say("desk.box.who_seals")}</legend>
        {here.map((person) => (
          <label class="pick" key={person}><input type="checkbox" checked={!without.includes(person)} onChange={() => toggle(person)} /><span>{nameOf(f, person)}</span></label>
        ))}
      </fieldset>
    </FormFrame>
  );
}
