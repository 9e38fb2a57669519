/** Prepares a personnel ballot: who stands on it, who does not and why, and how it is taken. */

import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { Key } from "../../hub/client/parts/Key.tsx";
import type { PrepareConfidenceVote, PrepareRating } from "../../hub/client/protocol.ts";
import { sayBallot } from "../../hub/client/sheet-words.ts";
import { type Taking, formOf, isTimed } from "./box/taking.ts";
import { Takings } from "./box/Takings.tsx";
import type { Desk } from "./desk.ts";
import { type Facts, itemOf } from "./facts.ts";
import { FormFrame } from "./FormFrame.tsx";
import { Namesakes, unchosen } from "./Namesakes.tsx";
import { excludedIn, meant, personsIn, twice, usualTitle } from "./persons.ts";
import { say } from "./words.ts";

const KINDS = ["confidence_rating", "confidence_vote"] as const;
type Kind = (typeof KINDS)[number];

interface Draft {
  readonly kind: Kind;
  readonly title: string;
  readonly how: Taking;
  readonly minutes: number;
  readonly persons: string;
  readonly excluded: string;
  /** Names that several of the session have, and that mean none of them. */
  readonly others: readonly string[];
}

function commandOf(f: Facts, draft: Draft, item = f.agenda?.under_way): PrepareRating | PrepareConfidenceVote {
  return {
    do: draft.kind === "confidence_rating" ? "PrepareRating" : "PrepareConfidenceVote",
    title: draft.title.trim(), ...formOf(draft.how),
    persons: personsIn(draft.persons, f.people), excluded: excludedIn(draft.excluded),
    ...(isTimed(draft.how) ? { seconds: draft.minutes * 60 } : {}), ...(item === undefined ? {} : { item }),
  };
}

export function PersonnelForm({ desk, kind = "confidence_rating", persons = "", item }: { desk: Desk; kind?: Kind; persons?: string; item?: string | undefined }): JSX.Element {
  const f = desk.facts.value;
  const titleOf = (chosen: Kind): string => usualTitle(chosen, persons === "" ? itemOf(f, item ?? f.agenda?.under_way) : undefined);
  const [draft, write] = useState<Draft>(() => ({
    kind, title: titleOf(kind), how: "paper",
    minutes: Math.round((f.desk?.preparing.sheet_s ?? 900) / 60), persons, excluded: "", others: [],
  }));
  const change = (changes: Partial<Draft>): void => write({ ...draft, ...changes });
  return (
    <FormFrame desk={desk} title={say("desk.prepare_personnel")} submit={say("desk.prepare")} lacks={unchosen(meant(draft.persons, f.people, draft.others))} onSubmit={() => desk.ask(commandOf(f, draft, item))} wide>
      <Kinds desk={desk} chosen={draft.kind} choose={(kind) => change({ kind, title: draft.title === titleOf(draft.kind) ? titleOf(kind) : draft.title })} />
      <label class="inp"><span>{sayBallot("ballots.form.title")}</span>
        <textarea rows={2} required data-chars={1000} value={draft.title} onInput={(event) => change({ title: event.currentTarget.value })} />
      </label>
      <How f={f} draft={draft} change={change} />
      <Lists f={f} draft={draft} change={change} />
    </FormFrame>
  );
}

function Kinds({ desk, chosen, choose }: { desk: Desk; chosen: Kind; choose: (kind: Kind) => void }): JSX.Element {
  return (
    <fieldset class="picks">
      <legend>{sayBallot("ballots.form.kind")}</legend>
      {KINDS.map((kind) => (
        <label class="pick" key={kind}>
          <input type="radio" name="kind" checked={chosen === kind} onChange={() => choose(kind)} /><span>{sayBallot(`ballots.kind.${kind}`)}</span>
        </label>
      ))}
      <Key look="plain" onPress={() => desk.run({ open: { is: "relief" } })}>{say("desk.relief")}</Key>
    </fieldset>
  );
}

interface PartProps { f: Facts; draft: Draft; change: (changes: Partial<Draft>) => void }

/** Paper unless the council has allowed electronic secret votes. */
function How({ f, draft, change }: PartProps): JSX.Element {
  return (
    <div class="side-by-side">
      <Takings f={f} chosen={draft.how} choose={(how) => change({ how })} onPersons />
      {isTimed(draft.how) && (
        <label class="inp"><span>{sayBallot("ballots.form.minutes")}</span>
          <input type="number" min={1} max={60} required value={draft.minutes} onInput={(event) => change({ minutes: Number(event.currentTarget.value) })} />
        </label>
      )}
    </div>
  );
}

function Lists({ f, draft, change }: PartProps): JSX.Element {
  const persons = personsIn(draft.persons, f.people);
  const excluded = excludedIn(draft.excluded);
  const doubled = twice([...persons, ...excluded]);
  const bare = excluded.find(({ reason }) => reason === "")?.name;
  return (
    <>
      <label class="inp"><span>{sayBallot("ballots.form.persons")} · {sayBallot("ballots.form.persons_count", { count: persons.length })}</span>
        <textarea rows={5} required value={draft.persons} placeholder={sayBallot("ballots.form.persons_hint")} onInput={(event) => change({ persons: event.currentTarget.value })} />
        <small aria-live="polite">{doubled === undefined ? sayBallot("ballots.form.persons_hint") : <b class="bad">{sayBallot("ballots.form.twice", { name: doubled })}</b>}</small>
      </label>
      <Namesakes some={meant(draft.persons, f.people, draft.others)} onText={(text) => change({ persons: text })} onOther={(typed) => change({ others: [...draft.others, typed] })} />
      {draft.kind === "confidence_rating" && (
        <label class="inp"><span>{sayBallot("ballots.form.excluded")}</span>
          <textarea rows={2} value={draft.excluded} onInput={(event) => change({ excluded: event.currentTarget.value })} />
          <small aria-live="polite">{bare === undefined ? sayBallot("ballots.form.excluded_hint") : <b class="bad">{sayBallot("ballots.form.reason_missing", { name: bare })}</b>}</small>
        </label>
      )}
    </>
  );
}
