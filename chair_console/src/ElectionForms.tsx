/** The forms of an election: its posts, a nomination, a ballot, an approval. */

import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Command, ElectionShape, Nomination, PeoplePart, SheetStyle } from "../../hub/client/protocol.ts";
import { sayBallot } from "../../hub/client/sheet-words.ts";
import { ballotTitle } from "./ballot-title.ts";
import { formOf, isTimed, nextRoundTaking } from "./box/taking.ts";
import { Takings } from "./box/Takings.tsx";
import { DayField } from "./DayField.tsx";
import type { Desk } from "./desk.ts";
import { type ElectionForm, postLines, postsIn } from "./election-acts.ts";
import { itemOf } from "./facts.ts";
import { FormFrame } from "./FormFrame.tsx";
import { Namesakes, unchosen } from "./Namesakes.tsx";
import { meant, personsIn } from "./persons.ts";
import { Undated } from "./Undated.tsx";
import { say } from "./words.ts";

export function ElectionForms({ desk, opened }: { desk: Desk; opened: ElectionForm }): JSX.Element {
  switch (opened.form) {
    case "plan": return <Plan desk={desk} item={opened.item ?? desk.facts.value.agenda?.under_way} />;
    case "nominate": return <Nominating desk={desk} election={opened.election} />;
    case "ballot": return <Ballot desk={desk} election={opened.election} />;
    case "approve": return <Approving desk={desk} opened={opened} />;
  }
}

/** The fields of a form in one object; a field is named as its word is. */
export function useFields<T extends object>(begun: () => T): readonly [T, (changes: Partial<T>) => void] {
  const [fields, write] = useState(begun);
  return [fields, (changes) => write({ ...fields, ...changes })];
}

interface TextProps { word: string; value: string; required?: boolean; onText: (text: string) => void; list?: string; type?: "text" | "number" }

export function Text({ word, value, required, onText, list, type }: TextProps): JSX.Element {
  const shared = { value, required: required === true, onInput: (event: { currentTarget: HTMLInputElement }) => onText(event.currentTarget.value) };
  return (
    <label class="inp"><span>{word}</span>
      {type === "number" ? <input type="number" min={1} max={60} {...shared} /> : <input type="text" data-chars={300} list={list} {...shared} />}
    </label>
  );
}

/** A title is read aloud and stands on the ballot: all of it shows. */
function LongText({ word, value, onText }: Pick<TextProps, "word" | "value" | "onText">): JSX.Element {
  return <label class="inp"><span>{word}</span><textarea rows={3} required data-chars={1000} value={value} onInput={(event) => onText(event.currentTarget.value)} /></label>;
}

function Plan({ desk, item }: { desk: Desk; item: string | undefined }): JSX.Element {
  const f = desk.facts.value;
  const planned = Object.values(f.elections?.elections ?? {}).filter((election) => election.item === item).flatMap(({ posts }) => posts);
  const proposed = (f.desk?.ahead?.posts ?? []).filter(({ name }) => !planned.some((post) => post.name === name));
  const allOwn = proposed.length > 0 && proposed.every((post) => post.delegates_only);
  const [at, change] = useFields(() => ({ title: itemOf(f, item)?.title ?? "", posts: postLines(proposed), style: "tick" as SheetStyle, own: allOwn }));
  const command = (): Command => ({ do: "PlanElection", title: at.title, posts: postsIn(at.posts, at.own, allOwn ? [] : proposed), style: at.style, ...(item === undefined ? {} : { item }) });
  return (
    <FormFrame desk={desk} title={sayBallot("ballots.election.plan")} submit={say("desk.record")} onSubmit={() => desk.ask(command())} wide>
      <LongText word={sayBallot("ballots.election.title")} value={at.title} onText={(title) => change({ title })} />
      <label class="inp"><span>{sayBallot("ballots.election.posts")}</span>
        <textarea rows={4} required value={at.posts} onInput={(event) => change({ posts: event.currentTarget.value })} /><small>{sayBallot("ballots.election.posts_hint")}</small>
      </label>
      <fieldset class="picks"><legend>{sayBallot("ballots.election.style")}</legend>
        {(["tick", "strike"] as const).map((style) => <label class="pick" key={style}><input type="radio" name="style" checked={at.style === style} onChange={() => change({ style })} /><span>{sayBallot(`ballots.election.style.${style}`)}</span></label>)}
      </fieldset>
      <label class="pick"><input type="checkbox" checked={at.own} onChange={(event) => change({ own: event.currentTarget.checked })} /><span>{sayBallot("ballots.election.delegates_only")}</span></label>
    </FormFrame>
  );
}

const HOW: readonly Nomination[] = ["proposer", "delegate", "self"];

interface Named { post: string; name: string; posts: string; born: string; how: Nomination; by: string }

function nomination(election: ElectionShape, at: Named, people: PeoplePart | undefined): Command {
  const [first] = personsIn(at.name, people);
  const known = first?.person;
  const by = personsIn(at.by, people)[0]?.person ?? at.by;
  return {
    do: "Nominate", election: election.id, post: at.post, name: first?.person === undefined ? at.name : first.name, posts: at.posts, born: at.born, how: at.how,
    by: at.how === "self" ? known ?? at.name : by, ...(known === undefined ? {} : { person: known }),
  };
}

function Nominating({ desk, election }: { desk: Desk; election: ElectionShape }): JSX.Element {
  const f = desk.facts.value;
  const named = Object.values(election.candidates).filter(({ withdrawn }) => withdrawn === undefined);
  const first = election.posts.find(({ id, seats }) => named.filter(({ post }) => post === id).length < seats) ?? election.posts[0];
  const [at, change] = useFields(() => ({ post: first?.id ?? "", name: "", other: "", posts: "", born: "", how: "proposer" as Nomination, by: first?.proposer ?? "" }));
  const personNamed = (name: string) => f.people?.people[personsIn(name, f.people)[0]?.person ?? ""];
  // The post comes from the list of people, unless somebody has typed another.
  const rename = (name: string): void => change({ name, ...(at.posts === (personNamed(at.name)?.title ?? "") ? { posts: personNamed(name)?.title ?? "" } : {}) });
  const [candidates, nominators] = [meant(at.name, f.people, [at.other]), at.how === "delegate" ? meant(at.by, f.people) : []];
  return (
    <FormFrame desk={desk} title={sayBallot("ballots.election.nominate")} about={election.title} wide submit={say("desk.record")} lacks={unchosen([...candidates, ...nominators])} onSubmit={() => desk.ask(nomination(election, at, f.people))}>
      <label class="inp"><span>{sayBallot("ballots.election.post")}</span>
        <select value={at.post} onChange={(event) => change({ post: event.currentTarget.value, ...(at.how === "proposer" ? { by: election.posts.find(({ id }) => id === event.currentTarget.value)?.proposer ?? "" } : {}) })}>{election.posts.map((post) => <option key={post.id} value={post.id}>{post.name}</option>)}</select>
      </label>
      <Text word={sayBallot("ballots.election.name")} value={at.name} required list="session-people" onText={rename} />
      <datalist id="session-people">{Object.values(f.people?.people ?? {}).map(({ id, name }) => <option key={id} value={name} />)}</datalist>
      <Namesakes some={candidates} onText={rename} onOther={(other) => change({ other })} />
      <Text word={sayBallot("ballots.election.now")} value={at.posts} onText={(posts) => change({ posts })} />
      <DayField word={sayBallot("ballots.election.born")} value={at.born} onDay={(born) => change({ born })} />
      {personNamed(at.name) && at.born === "" && <p class="sub">{say("desk.born_from_list")}</p>}
      <fieldset class="picks"><legend>{sayBallot("ballots.election.how")}</legend>
        {HOW.map((how) => <label class="pick" key={how}><input type="radio" name="how" checked={at.how === how} onChange={() => change({ how })} /><span>{sayBallot(`ballots.election.how.${how}`)}</span></label>)}
      </fieldset>
      {at.how !== "self" && <Text word={sayBallot("ballots.election.by")} value={at.by} required onText={(text) => change({ by: text })} />}
      <Namesakes some={nominators} onText={(by) => change({ by })} />
    </FormFrame>
  );
}

function Ballot({ desk, election }: { desk: Desk; election: ElectionShape }): JSX.Element {
  const f = desk.facts.value;
  const open = election.posts.filter(({ free }) => free > 0);
  const [at, change] = useFields(() => ({ title: ballotTitle(election), parts: open.map(({ id }) => id), form: nextRoundTaking(f, election), minutes: Math.round((f.desk?.preparing.sheet_s ?? 900) / 60) }));
  const command = (): Command => ({
    do: "PrepareElection", election: election.id, title: at.title, parts: at.parts, ...formOf(at.form),
    ...(isTimed(at.form) ? { seconds: at.minutes * 60 } : {}), ...(election.item === undefined ? {} : { item: election.item }),
  });
  return (
    <FormFrame desk={desk} title={sayBallot("ballots.election.ballot")} about={open.map(({ name, seats, free }) => `${name}: ${sayBallot("ballots.election.seats", { seats, free })}`).join("; ")} submit={say("desk.prepare")} onSubmit={() => desk.ask(command())}>
      <LongText word={sayBallot("ballots.form.title")} value={at.title} onText={(title) => change({ title })} />
      <fieldset class="picks"><legend>{sayBallot("ballots.election.on_ballot")}</legend>
        {open.map(({ id, name }) => <label class="pick" key={id}><input type="checkbox" checked={at.parts.includes(id)} onChange={(event) => change({ parts: event.currentTarget.checked ? [...at.parts, id] : at.parts.filter((one) => one !== id) })} /><span>{name}</span></label>)}
      </fieldset>
      <Takings f={f} chosen={at.form} choose={(form) => change({ form })} onPersons />
      {open.filter(({ id }) => at.parts.includes(id)).map((post) => <Undated key={post.id} f={f} election={election} post={post} />)}
      {at.form === "paper" && f.desk?.preparing.committee === true && f.desk.committee === undefined && <p class="sub">{say("desk.board_needed")}</p>}
      {isTimed(at.form) && <Text word={sayBallot("ballots.form.minutes")} type="number" value={String(at.minutes)} required onText={(text) => change({ minutes: Number(text) })} />}
    </FormFrame>
  );
}

function Approving({ desk, opened }: { desk: Desk; opened: Extract<ElectionForm, { form: "approve" }> }): JSX.Element {
  const { election, candidate } = opened;
  const [at, change] = useFields(() => ({ document: "", date: "" }));
  return (
    <FormFrame desk={desk} title={sayBallot("ballots.election.approve")} about={candidate.name} submit={say("desk.record")} onSubmit={() => desk.ask({ do: "RecordApproval", election: election.id, candidate: candidate.id, ...at })}>
      <Text word={sayBallot("ballots.election.document")} value={at.document} required onText={(document) => change({ document })} />
      <DayField word={sayBallot("ballots.election.date")} value={at.date} required onDay={(date) => change({ date })} />
    </FormFrame>
  );
}
