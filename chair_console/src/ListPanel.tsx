/** Lists of names by phase: not ready, not pressed, absent, and choices that wait for a second person. */

import type { JSX } from "preact";
import { forRecord } from "../../hub/client/catalogue.ts";
import { Key } from "../../hub/client/parts/Key.tsx";
import { PersonLine } from "../../hub/client/parts/Rows.tsx";
import { CountingLink, RecordLink } from "./CountingLink.tsx";
import type { Desk } from "./desk.ts";
import { personOf } from "./facts.ts";
import { LeadMark } from "./Lead.tsx";
import { type Group, type List, type Row, leavers } from "./lists.ts";
import { arrivalKind } from "./person-acts.ts";
import { ToQueue } from "./Side.tsx";
import { deviceWarning } from "./hands.ts";
import { say, told } from "./words.ts";

export function ListPanel({ desk, list }: { desk: Desk; list: List }): JSX.Element {
  const f = desk.facts.value;
  const ready = desk.phase.value === "ready";
  return (
    <section class="pn side lists">
      <div class="rows" tabIndex={0} role="group">
        {list.groups.map((group, index) => <Part key={group.title[0]} desk={desk} group={group} first={index === 0} />)}
      </div>
      {list.foot && <p class="foot note">{told(list.foot)}</p>}
      {!ready && f.fresh && <div class="foot">{f.vote?.halt?.missing ? <CallBack desk={desk} /> : <><RecordLink f={f} /><CountingLink f={f} /></>}</div>}
      {desk.phase.value === "planned" && f.attendance?.quorate === false && !f.may("RecordAttendance") && <p class="foot note">{say("desk.secretary_takes_roll")}</p>}
      {ready && f.fresh && <SwitchToHands desk={desk} />}
      {ready && f.fresh && (
        <div class="foot">
          {f.may("CallTechnician") && <Key icon="bell" onPress={() => desk.run({ command: { do: "CallTechnician" } })}>{say("desk.call_technician")}</Key>}
          <Key icon="people" onPress={() => desk.show("people")}>{say("desk.attendance")}</Key>
        </div>
      )}
    </section>
  );
}

function SwitchToHands({ desk }: { desk: Desk }): JSX.Element | null {
  const { vote, may } = desk.facts.value;
  if (vote?.stage !== "prepared" || !deviceWarning(desk.facts.value, vote) || !may("AnnulVote") || !may("PrepareVote")) return null;
  return (
    <div class="foot">
      <Key icon="hand" onPress={() => desk.run({ open: { is: "prepare", from: { ...vote, form: "hands" } } })}>{say("desk.switch_to_hands")}</Key>
    </div>
  );
}

/** Asks those who have left a vote to come back; a secretary takes the roll from here. */
function CallBack({ desk }: { desk: Desk }): JSX.Element {
  const f = desk.facts.value;
  const to = leavers(f).filter((person) => personOf(f, person)?.mandate);
  return (
    <>
      {to.length > 0 && f.may("SendMessage") && <Key icon="bell" onPress={() => desk.run({ command: { do: "SendMessage", to, text: forRecord(() => say("desk.halt_call_text")) } })}>{say("desk.halt_call")}</Key>}
      <Key icon="people" onPress={() => desk.show("people")}>{say("desk.attendance")}</Key>
    </>
  );
}

function Part({ desk, group, first }: { desk: Desk; group: Group; first: boolean }): JSX.Element {
  return (
    <>
      <div class="ph">
        <h2>{told(group.title)} {group.note && <small>{told(group.note)}</small>}</h2>
        {first && desk.phase.value !== "planned" && <ToQueue desk={desk} />}
      </div>
      <ol>{group.rows.map((row) => <ListRow key={row.correction?.id ?? row.person} desk={desk} row={row} />)}</ol>
    </>
  );
}

export function ListRow({ desk, row }: { desk: Desk; row: Row }): JSX.Element {
  const Action = desk.phase.value === "planned" && row.remind === undefined ? MarkPresent : Remind;
  return (
    <PersonLine
      lead={<LeadMark lead={row.lead} />} name={row.name} facts={row.facts.map(told)}
      trail={row.correction ? <Confirm desk={desk} row={row} /> : <Action desk={desk} row={row} />}
    />
  );
}

/** The next row moves under the pointer, so the second half of a double click is dropped. */
function MarkPresent({ desk, row }: { desk: Desk; row: Row }): JSX.Element | null {
  const { attendance, fresh, may } = desk.facts.value;
  const sitting = attendance?.sitting;
  if (sitting === undefined || !fresh || !may("RecordAttendance") || attendance?.people[row.person]) return null;
  return (
    <span onClickCapture={(event) => { if (event.detail > 1) event.stopPropagation(); }}>
      <Key
        class="mark-present" label={`${say("desk.mark_present")}: ${row.name}`}
        onPress={() => desk.run({ command: { do: "RecordAttendance", sitting, people: [row.person], kind: arrivalKind(desk.facts.value, row.person), reason: "" } })}
      >{say("desk.mark_present")}</Key>
    </span>
  );
}

function Remind({ desk, row }: { desk: Desk; row: Row }): JSX.Element | null {
  const f = desk.facts.value;
  if (row.remind === undefined || !f.fresh) return null;
  return (
    <>
      {f.may("EnterCorrection") && f.vote?.form === "named" && f.vote.stage !== "prepared" && (
        <Key look="bare" icon="page" label={say("desk.correct_for", { name: row.name })} onPress={() => desk.run({ open: { is: "correct", person: row.person } })} />
      )}
      {row.remind && f.may("SendMessage") && (
        <Key
          look="bare" icon="bell" label={say("desk.remind", { name: row.name })}
          onPress={() => desk.run({ command: { do: "SendMessage", to: [row.person], text: forRecord(() => say(f.vote?.stage === "prepared" ? "desk.reminder_ready" : "desk.reminder_vote")) } })}
        />
      )}
    </>
  );
}

/** Whoever entered it can take it back, and a second person confirms it. */
function Confirm({ desk, row }: { desk: Desk; row: Row }): JSX.Element | null {
  const f = desk.facts.value;
  const { correction } = row;
  if (correction === undefined || f.vote === undefined || !f.fresh) return null;
  const names = { vote: f.vote.id, correction: correction.id };
  return (
    <>
      {f.may("ConfirmCorrection") && correction.entered_by !== f.own?.person && (
        <Key look="bare" icon="done" label={say("desk.confirm_correction", { name: row.name })} onPress={() => desk.run({ command: { do: "ConfirmCorrection", ...names } })} />
      )}
      {f.may("DropCorrection") && (
        <Key look="bare" icon="close" label={say("desk.drop_correction", { name: row.name })} onPress={() => desk.run({ command: { do: "DropCorrection", ...names } })} />
      )}
    </>
  );
}
