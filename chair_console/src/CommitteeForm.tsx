/** Proposes who counts, and puts down whom the council has chosen: the head, the members, and the open vote that did it. */

import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { itemSubject } from "../../hub/client/item-subject.ts";
import type { PersonShape } from "../../hub/client/protocol.ts";
import { sayBallot } from "../../hub/client/sheet-words.ts";
import { SIZE, boardVote, mayCount, namedIn, openVotes, proposedMembers, unrecorded } from "./committee.ts";
import type { Desk } from "./desk.ts";
import { type Facts, groupOf, nameOf } from "./facts.ts";
import { FormFrame } from "./FormFrame.tsx";
import { withProposedForm } from "./hands.ts";
import { say } from "./words.ts";

interface Chosen { readonly vote: string; readonly members: readonly string[] }

function agreed(f: Facts): Chosen {
  const vote = f.desk?.step?.vote ?? (unrecorded(f, f.agenda?.under_way) ?? openVotes(f)[0])?.id ?? "";
  return { vote, members: namedIn(f, vote) };
}

/** A board of the wrong size is refused before the council votes on it, not after. */
async function propose(desk: Desk, members: readonly string[], item: string | undefined): Promise<boolean> {
  if (members.length >= SIZE.least && members.length <= SIZE.most) return desk.ask(withProposedForm(desk.facts.value, boardVote(desk.facts.value, members, item)));
  desk.refuse("committee_size", SIZE);
  return false;
}

export function CommitteeForm({ desk, proposing }: { desk: Desk; proposing?: { item: string | undefined } }): JSX.Element {
  const f = desk.facts.value;
  const votes = openVotes(f);
  const [at, write] = useState<Chosen>(() => (proposing ? { vote: "", members: proposedMembers(f) } : agreed(f)));
  const [find, look] = useState("");
  const may = mayCount(f);
  const shown = may.filter(({ id, name }) => at.members.includes(id) || name.toLocaleLowerCase("vi").includes(find.toLocaleLowerCase("vi")));
  const toggle = (id: string, on: boolean): void => write({ ...at, members: on ? [...at.members, id] : at.members.filter((one) => one !== id) });
  return (
    <FormFrame
      desk={desk} title={say(proposing ? "desk.step.counting_board" : "desk.record_board")} wide
      about={say(proposing ? "desk.board_propose_then" : "desk.record_board_then")} submit={say(proposing ? "desk.prepare" : "desk.record")}
      onSubmit={() => (proposing ? propose(desk, at.members, proposing.item) : desk.ask({ do: "ChooseCommittee", members: at.members, vote: at.vote }))}
    >
      <div class="side-by-side">
        {!proposing && <label class="inp"><span>{sayBallot("ballots.committee_vote")}</span>
          <select required value={at.vote} onChange={(event) => write({ ...at, vote: event.currentTarget.value })}>{votes.map((one) => <option key={one.id} value={one.id}>{itemSubject(one.title, f.agenda)}</option>)}</select>
          {votes.length === 0 && <small class="bad">{say("desk.board_no_vote")}</small>}
        </label>}
        <Head people={may.filter(({ id }) => at.members.includes(id))} head={at.members[0]} onHead={(id) => write({ ...at, members: [id, ...at.members.filter((one) => one !== id)] })} />
      </div>
      <label class="inp"><span>{say("desk.board_find")}</span><input type="search" value={find} onInput={(event) => look(event.currentTarget.value)} /></label>
      <fieldset class="picks"><legend>{say("desk.board_members", { count: at.members.length })}</legend>
        <div class="many">
          {shown.map(({ id, name }) => (
            <label class="pick" key={id}><input type="checkbox" checked={at.members.includes(id)} onChange={(event) => toggle(id, event.currentTarget.checked)} /><span>{name}<small>{groupOf(f, id).split(" - ")[0]}</small></span></label>
          ))}
        </div>
      </fieldset>
      <p class="sub" aria-live="polite">{at.members.map((id) => nameOf(f, id)).join(", ")}</p>
    </FormFrame>
  );
}

/** The head is one of the members; whoever was chosen first, until somebody else is. */
function Head({ people, head, onHead }: { people: readonly PersonShape[]; head: string | undefined; onHead: (id: string) => void }): JSX.Element {
  return (
    <label class="inp"><span>{sayBallot("ballots.record.head")}</span>
      <select value={head ?? ""} disabled={people.length === 0} onChange={(event) => onHead(event.currentTarget.value)}>
        {people.length === 0 && <option value="">{say("desk.board_head_first")}</option>}
        {people.map(({ id, name }) => <option key={id} value={id}>{name}</option>)}
      </select>
    </label>
  );
}
