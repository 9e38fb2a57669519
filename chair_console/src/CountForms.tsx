/** What people enter by hand: the count of hands or paper, and the spoken choice of a delegate whose device failed. */

import type { JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { CHOICES } from "../../hub/client/parts/choices.ts";
import { Key } from "../../hub/client/parts/Key.tsx";
import { text } from "../../hub/client/catalogue.ts";
import type { Choice, Command, VotePart } from "../../hub/client/protocol.ts";
import { CounterForm } from "./CounterForm.tsx";
import { type Figures, HANDS, withRooms } from "./counting.ts";
import type { Desk } from "./desk.ts";
import { nameOf } from "./facts.ts";
import { FormFrame } from "./FormFrame.tsx";
import { HandsAfar } from "./HandsAfar.tsx";
import { say } from "./words.ts";

function commandOf(vote: VotePart, { in_favour, against, abstain }: Figures, whole: boolean): Command {
  return { do: "EnterHands", vote: vote.id, in_favour, against, abstain, hall_only: !whole };
}

export function CountForm({ desk }: { desk: Desk }): JSX.Element | null {
  const { vote, may } = desk.facts.value;
  const over = vote?.count === undefined;
  // The count may come to stand at another desk meanwhile.
  useEffect(() => { if (over) desk.opened.value = undefined; }, [over]);
  if (vote === undefined) return null;
  return vote.form === "hands" && may("EnterHands") ? <HandsForm desk={desk} vote={vote} /> : <CounterForm desk={desk} vote={vote} />;
}

interface HandsProps { desk: Desk; vote: VotePart }

/** The hands in favour start empty, so that a stray press cannot record none. */
function useHands({ desk, vote }: HandsProps): { about: string; fields: JSX.Element; send: () => Promise<boolean> } {
  const [typed, set] = useState<Partial<Record<keyof Figures, string>>>({ in_favour: "", against: "0", abstain: "0" });
  const [whole, setWhole] = useState(false);
  const figures = { issued: 0, returned: 0, invalid: 0, in_favour: Number(typed.in_favour), against: Number(typed.against), abstain: Number(typed.abstain) };
  const all = whole ? figures : withRooms(vote, figures);
  const counted = all.in_favour + all.against + all.abstain;
  const bodies = desk.facts.value.session?.host?.bodies;
  const headDecides = bodies?.length === 1 && bodies[0]?.rules?.casting_vote && all.in_favour === all.against && 2 * all.in_favour === vote.total;
  const unanimous = (): void => {
    set({ in_favour: String(vote.present), against: "0", abstain: "0" });
    setWhole(true);
  };
  const fields = (
    <>
      <div class="figures">
        {HANDS.map((field) => (
          <label class="inp" key={field}><span>{say(`desk.count.${field}`)}</span>
            <input type="number" min={0} max={vote.present} required value={typed[field]} onInput={(event) => set({ ...typed, [field]: event.currentTarget.value })} />
          </label>
        ))}
      </div>
      {desk.facts.value.session?.host && <Key onPress={unanimous}>{say("laptop.unanimous")}</Key>}
      {headDecides && <p class="refused" role="alert">{say("laptop.tie")}</p>}
      <HandsAfar f={desk.facts.value} vote={vote} whole={whole} onWhole={setWhole} />
    </>
  );
  return { about: say("desk.enter_count_then", { present: vote.present, counted }), fields, send: () => desk.ask(commandOf(vote, figures, whole)) };
}

function HandsForm(props: HandsProps): JSX.Element {
  const { about, fields, send } = useHands(props);
  return <FormFrame desk={props.desk} title={say("desk.enter_count")} about={about} submit={say("desk.record")} onSubmit={send}>{fields}</FormFrame>;
}

/** Enter or the gold button sends it. It takes the focus unless its user is typing elsewhere. */
export function InlineHandsForm(props: HandsProps): JSX.Element {
  const { about, fields, send } = useHands(props);
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => {
    if (!document.activeElement?.matches("input:not([type=checkbox]), textarea, select")) form.current?.querySelector("input")?.focus();
  }, []);
  return (
    <form ref={form} id="hands-form" aria-label={say("desk.count_hands")} onSubmit={(event) => { event.preventDefault(); void send(); }}>
      {fields}
      <p>{about}</p>
      <button type="submit" hidden />
    </form>
  );
}

export function CorrectForm({ desk, person }: { desk: Desk; person: string }): JSX.Element | null {
  const f = desk.facts.value;
  const { vote } = f;
  const [choice, choose] = useState<Choice | undefined>(undefined);
  const [reason, write] = useState("");
  if (vote === undefined) return null;
  const submit = (): Promise<boolean> =>
    choice === undefined ? Promise.resolve(false) : desk.ask({ do: "EnterCorrection", vote: vote.id, person, choice, reason });
  return (
    <FormFrame desk={desk} title={say("desk.correct_title", { name: nameOf(f, person) })} about={say("desk.correct_then")} submit={say("desk.record")} onSubmit={submit}>
      <fieldset class="picks">
        <legend>{say("desk.spoken_choice")}</legend>
        {CHOICES.map((one) => (
          <label class="pick" key={one}>
            <input type="radio" name="choice" required checked={choice === one} onChange={() => choose(one)} />
            <span>{text(`words.${one}`)}</span>
          </label>
        ))}
      </fieldset>
      <label class="inp"><span>{say("words.reason_required", { label: say("desk.reason") })}</span>
        <textarea rows={2} required data-chars={300} value={reason} onInput={(event) => write(event.currentTarget.value)} />
      </label>
    </FormFrame>
  );
}
