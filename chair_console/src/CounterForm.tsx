/** Whoever is to enter figures says who they are, by card and PIN. */

import type { JSX, RefObject } from "preact";
import { useRef, useState } from "preact/hooks";
import { Key } from "../../hub/client/parts/Key.tsx";
import type { VotePart } from "../../hub/client/protocol.ts";
import { stepUp } from "./counter.ts";
import { type Typed, isOwnDesk, withoutCard } from "./counting.ts";
import type { Desk } from "./desk.ts";
import { nameOf } from "./facts.ts";
import { FormFrame } from "./FormFrame.tsx";
import { say } from "./words.ts";

export function CounterForm({ desk, vote }: { desk: Desk; vote: VotePart }): JSX.Element {
  const f = desk.facts.value;
  const [shown, show] = useState({ card: "", pin: "" });
  const [refused, refuse] = useState<string | undefined>(undefined);
  const fields = { card: useRef<HTMLInputElement>(null), pin: useRef<HTMLInputElement>(null) };
  const prove = async (who: Typed): Promise<boolean> => {
    const refusal = await stepUp(vote, who);
    refuse(refusal?.text);
    // A reader types wherever the cursor is, so a refused card makes way for the next one.
    const mistyped = refusal?.reason === "doors.wrong_pin";
    show({ card: mistyped ? shown.card : "", pin: "" });
    if (refusal === undefined) desk.opened.value = undefined;
    else fields[mistyped ? "pin" : "card"].current?.focus();
    return refusal === undefined;
  };
  return (
    <FormFrame desk={desk} title={say("desk.counter_who")} about={say("desk.counter_about")} submit={say("desk.counter_begin")} onSubmit={() => prove(shown)}>
      <CardAndPin shown={shown} show={show} fields={fields} />
      {withoutCard(f, vote).map((person) => (
        <Key key={person} icon="people" onPress={() => void prove({ person })}>
          {say(isOwnDesk(f, person) ? "desk.counter_myself" : "desk.counter_sample", { name: nameOf(f, person) })}
        </Key>
      ))}
      {refused && <p class="bad" role="alert">{refused}</p>}
    </FormFrame>
  );
}

interface Shown { card: string; pin: string }
type Fields = Record<keyof Shown, RefObject<HTMLInputElement | null>>;

function CardAndPin({ shown, show, fields }: { shown: Shown; show: (next: Shown) => void; fields: Fields }): JSX.Element {
  // A card reader ends its digits with Enter.
  const onwards = (event: KeyboardEvent): void => {
    if (event.key !== "Enter") return;
    event.preventDefault();
    fields.pin.current?.focus();
  };
  return (
    <div class="side-by-side">
      <label class="inp"><span>{say("desk.counter_card")}</span>
        <input ref={fields.card} required autocomplete="off" data-chars={64} value={shown.card} onKeyDown={onwards} onInput={(event) => show({ ...shown, card: event.currentTarget.value })} />
      </label>
      <label class="inp"><span>{say("desk.counter_pin")}</span>
        <input ref={fields.pin} required type="password" inputMode="numeric" autocomplete="one-time-code" value={shown.pin} onInput={(event) => show({ ...shown, pin: event.currentTarget.value })} />
      </label>
    </div>
  );
}
