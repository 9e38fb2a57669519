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
import type { Question } from "./series.ts";
import { ruleName, say, told } from "./words.ts";

const VISIBLE: readonly Visibility[] = ["live", "after_close", "when_declared"];
const CHOICES = ["draft", "motion", "procedure"] as const;
const CHOICE_WORDS = { draft: "desk.vote_on_item", motion: "desk.motion", procedure: "desk.procedural" } as const;

type Choice = (typeof CHOICES)[number];

interface Draft {
  readonly title: string;
  readonly form: Taking;
  readonly rule: string;
  readonly seconds: number;
  readonly visibility: Visibility;
  /** What the vote is about, once somebody has said so. */
  readonly choice: Choice | undefined;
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
    choice: chosenIn(from),
  };
}

/** The item's own title is a vote on that item. Under any other, the user has to say what it is about. */
function choiceOf(f: Facts, draft: Draft): Choice | undefined {
  const item = itemOf(f, f.agenda?.under_way);
  return draft.choice ?? (draft.title.trim() === item?.title.trim() ? "draft" : undefined);
}

/** An amendment, a list or a repeat stays what it is, however it is reworded. */
function mayChooseSubject(f: Facts, from: VotePart | undefined, question: Question | undefined): boolean {
  const item = f.agenda?.under_way;
  const plain = from?.about === undefined || chosenIn(from) !== undefined;
  return item !== undefined && question === undefined && plain && from?.repeats === undefined && (from === undefined || from.item === item);
}

function chosenIn(from: VotePart | undefined): Choice | undefined {
  return CHOICES.find((kind) => kind === from?.about?.kind && from.about.part === undefined);
}

/** The item's own vote is about what the gold key's would be: the programme, or a draft taken out of its list. */
function subjectOf(f: Facts, draft: Draft): PrepareVote["about"] {
  const kind = choiceOf(f, draft);
  if (kind !== "draft") return kind && { kind };
  const own = stepsOf(f).find((step) => (step.kind === "vote" || step.kind === "adopt_agenda") && step.item === f.agenda?.under_way)?.command;
  return (own?.do === "PrepareVote" && own.item === f.agenda?.under_way ? own.about : undefined) ?? { kind };
}

function commandOf(f: Facts, draft: Draft, from: VotePart | undefined, question: Question | undefined): PrepareVote {
  const item = from ? from.item : question?.item ?? f.agenda?.under_way;
  const repeats = from?.repeats;
  const outsideItems = item === undefined && repeats === undefined ? ({ kind: "motion" } as const) : undefined;
  const about = mayChooseSubject(f, from, question) ? subjectOf(f, draft) : question?.about ?? from?.about ?? outsideItems;
  // The usual time is left to the hub, which allows more for a long text.
  const timed = isTimed(draft.form) && (from !== undefined || draft.seconds !== f.desk?.preparing.seconds);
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
      {CHOICES.map((choice) => (
        <label class="pick" key={choice}>
          <input type="radio" name="about" required checked={choiceOf(f, draft) === choice} onClick={() => change({ choice })} />
          <span>{say(CHOICE_WORDS[choice])}</span>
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
