/** Prepares a vote: the question as it will be read out, how it is taken, by which rule, for how long. */

import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { forRecord } from "../../hub/client/catalogue.ts";
import type { PrepareVote, Visibility, VotePart } from "../../hub/client/protocol.ts";
import { cited } from "../../hub/client/why.ts";
import { type Taking, formOf, isTimed, secondsFor, takingOf } from "./box/taking.ts";
import { Takings } from "./box/Takings.tsx";
import type { Desk } from "./desk.ts";
import { type Facts, itemOf } from "./facts.ts";
import { FormFrame } from "./FormFrame.tsx";
import { stepsOf } from "./guidance.ts";
import { proposesHands } from "./hands.ts";
import { type Question, readsAs } from "./series.ts";
import { ruleName, say, told } from "./words.ts";

const VISIBLE: readonly Visibility[] = ["live", "after_close", "when_declared"];

interface Draft {
  readonly title: string;
  readonly form: Taking;
  readonly rule: string;
  readonly seconds: number;
  readonly visibility: Visibility;
  /** Another matter than the item under way; until somebody says so, the wording decides. */
  readonly aside?: boolean;
  /** How the item's own question was worded before this form changes it. */
  readonly put: string;
}

function begun(f: Facts, from: VotePart | undefined, question: Question | undefined): Draft {
  const known = f.desk?.preparing;
  const first = known?.order.includes("majority_of_total") ? "majority_of_total" : known?.order[0];
  return {
    title: from?.title ?? question?.title ?? itemOf(f, f.agenda?.under_way)?.title ?? "",
    form: from ? takingOf(f, from) : proposesHands(f) ? "hands" : "named",
    rule: from?.rule.id ?? first ?? "",
    seconds: from?.seconds || known?.seconds || 30,
    visibility: from?.visibility ?? known?.visibility ?? "live",
    put: from?.about === undefined ? from?.title ?? "" : "",
  };
}

function isAside(f: Facts, draft: Draft): boolean {
  return draft.aside ?? !readsAs(draft.title, `${draft.put} ${itemOf(f, f.agenda?.under_way)?.title ?? ""}`);
}

/** An amendment, a list or a repeat stays what it is, however it is reworded. */
function mayChooseSubject(f: Facts, from: VotePart | undefined, question: Question | undefined): boolean {
  const item = f.agenda?.under_way;
  const plain = from?.about === undefined || (from.about.kind === "procedure" && from.about.part === undefined);
  return item !== undefined && question === undefined && plain && from?.repeats === undefined && (from?.item ?? item) === item;
}

/** The item's own vote is about what the gold key's would be: the programme, or a draft taken out of its list. */
function subjectOf(f: Facts, draft: Draft): PrepareVote["about"] {
  if (isAside(f, draft)) return { kind: "procedure" };
  const own = stepsOf(f).find(({ kind, item }) => (kind === "vote" || kind === "adopt_agenda") && item === f.agenda?.under_way)?.command;
  return own?.do === "PrepareVote" ? own.about : undefined;
}

function commandOf(f: Facts, draft: Draft, from: VotePart | undefined, question: Question | undefined): PrepareVote {
  const item = from ? from.item : question?.item ?? f.agenda?.under_way;
  const about = mayChooseSubject(f, from, question) ? subjectOf(f, draft) : question?.about ?? from?.about;
  const repeats = from?.repeats;
  const timed = isTimed(draft.form);
  return {
    do: "PrepareVote", title: draft.title.trim(), ...formOf(draft.form), rule: draft.rule, visibility: draft.visibility,
    ...(timed ? { seconds: draft.seconds } : {}), ...(item === undefined ? {} : { item }), ...(repeats === undefined ? {} : { repeats }),
    ...(about === undefined ? {} : { about }),
  };
}

export function PrepareForm({ desk, from, question }: { desk: Desk; from: VotePart | undefined; question: Question | undefined }): JSX.Element {
  const f = desk.facts.value;
  const [draft, write] = useState(() => begun(f, from, question));
  const change = (changes: Partial<Draft>): void => write({ ...draft, ...changes });
  /** What is prepared can't be changed: it is put away, on record, and prepared anew. */
  const submit = async (): Promise<boolean> => {
    const stands = desk.facts.value.vote;
    if (from && stands?.id === from.id && stands.stage === "prepared" && !(await desk.ask({ do: "AnnulVote", vote: from.id, reason: forRecord(() => say("desk.prepared_anew")) }))) return false;
    return desk.ask(commandOf(f, draft, from, question));
  };
  return (
    <FormFrame desk={desk} title={say("desk.prepare_vote")} submit={say("desk.prepare")} onSubmit={submit} wide>
      <label class="inp"><span>{say("desk.question")}</span>
        <textarea rows={4} required data-chars={2000} value={draft.title} onInput={(event) => change({ title: event.currentTarget.value })} />
      </label>
      {mayChooseSubject(f, from, question) && <About f={f} draft={draft} change={change} />}
      <Takings f={f} chosen={draft.form} choose={(form) => change({ form, seconds: secondsFor(form, draft.seconds) })} />
      <Rules f={f} draft={draft} change={change} />
      <Times f={f} draft={draft} change={change} />
    </FormFrame>
  );
}

interface PartProps {
  f: Facts;
  draft: Draft;
  change: (changes: Partial<Draft>) => void;
}

function About({ f, draft, change }: PartProps): JSX.Element {
  return (
    <fieldset class="picks">
      <legend>{say("desk.vote_about")}</legend>
      {[false, true].map((aside) => (
        <label class="pick" key={String(aside)}>
          <input type="radio" name="about" checked={isAside(f, draft) === aside} onChange={() => change({ aside })} />
          <span>{say(aside ? "desk.procedural" : "desk.vote_on_item")}</span>
        </label>
      ))}
    </fieldset>
  );
}

/** How long it is open, and when the hall sees how it stands. */
function Times({ draft, change }: PartProps): JSX.Element {
  return (
    <div class="side-by-side">
      {isTimed(draft.form) && (
        <label class="inp"><span>{say("desk.for_seconds")}</span>
          <input type="number" min={5} max={3600} required value={draft.seconds} onInput={(event) => change({ seconds: Number(event.currentTarget.value) })} />
        </label>
      )}
      {draft.form === "named" && (
        <label class="inp"><span>{say("desk.counts_shown")}</span>
          <select value={draft.visibility} onChange={(event) => change({ visibility: event.currentTarget.value as Visibility })}>
            {VISIBLE.map((one) => <option key={one} value={one}>{say(`words.setting.visibility.${one}`)}</option>)}
          </select>
        </label>
      )}
    </div>
  );
}

function Rules({ f, draft, change }: PartProps): JSX.Element {
  const known = f.desk?.preparing;
  const rule = known?.rules[draft.rule];
  return (
    <label class="inp"><span>{say("desk.rule")}</span>
      <select value={draft.rule} onChange={(event) => change({ rule: event.currentTarget.value })}>
        {(known?.order ?? []).flatMap((id) => known?.rules[id] ?? []).map((one) => <option key={one.id} value={one.id}>{told(ruleName(one))}</option>)}
      </select>
      {rule && <small>{say("desk.cited", { citation: cited(rule) })}</small>}
    </label>
  );
}
