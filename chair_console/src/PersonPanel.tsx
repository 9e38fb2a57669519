/** One person: how they attend, how long they have spoken, their device, and what the desk can do. */

import type { JSX } from "preact";
import { moment } from "../../hub/client/format.ts";
import { Icon, type IconName } from "../../hub/client/parts/Icon.tsx";
import { DangerKey, Key } from "../../hub/client/parts/Key.tsx";
import type { AttendanceKind, Command, PersonShape } from "../../hub/client/protocol.ts";
import { useState } from "preact/hooks";
import type { Desk } from "./desk.ts";
import { type Facts, groupOf, inGroup, personOf, queueOf, seatOf } from "./facts.ts";
import { attends } from "./lists.ts";
import { arrivalKind, changePlace, endMandate } from "./person-acts.ts";
import { isQuestioning } from "./questioning.ts";
import { spokenWords } from "./queue.ts";
import { Side } from "./Side.tsx";
import { type Phrase, say, told } from "./words.ts";

interface Act {
  readonly label: Phrase;
  readonly icon: IconName;
  readonly command: Command;
  readonly done?: boolean;
}

/** What may be asked for this person: three places, each of which stays about the same thing. */
function acts(f: Facts, id: string): readonly Act[] {
  const waiting = queueOf(f).find(({ person }) => person === id);
  const ask: Act = { label: ["desk.enter_request"], icon: "hand", command: isQuestioning(f) ? { do: "RegisterQuestionFor", person: id } : { do: "AskFor", person: id } };
  const all: readonly Act[] = [
    waiting && f.may("GiveFloor") ? { label: ["desk.invite_now"], icon: "call", command: { do: "GiveFloor", request: waiting.id } } : { ...ask, done: waiting !== undefined },
    { label: ["desk.call_to_explain"], icon: "call", command: { do: "GiveFloorTo", person: id } },
    f.floor?.microphones.open.includes(id)
      ? { label: ["words.cut_microphone"], icon: "mute", command: { do: "CutMicrophone", person: id } }
      : { label: ["desk.open_microphone"], icon: "microphone", command: { do: "ApproveMicrophone", person: id } },
  ];
  return all.filter(({ command }) => f.may(command.do));
}

function Mandate({ desk, f, person }: { desk: Desk; f: Facts; person: PersonShape }): JSX.Element | null {
  if (inGroup(f) || !f.may("EndMandate") || !person.mandate) return null;
  return (
    <div class="part">
      <DangerKey icon="leave" onPress={() => desk.run({ open: { is: "ask", asking: endMandate(person) } })}>{say("desk.end_mandate")}</DangerKey>
    </div>
  );
}

export function PersonPanel({ desk }: { desk: Desk }): JSX.Element {
  const f = desk.facts.value;
  const id = desk.person.value;
  const person = personOf(f, id);
  return (
    <Side desk={desk} title={person?.name ?? id} class="person">
      <div class="rows" tabIndex={0} role="group">
        <About f={f} id={id} />
        {f.fresh && (
          <div class="acts">
            {acts(f, id).map(({ label, icon, command, done }) => <Key key={label[0]} icon={icon} danger={command.do === "CutMicrophone"} off={done ? say("desk.registered") : undefined} onPress={() => desk.run({ command })}>{told(label)}</Key>)}
            {changePlace(f, id).map(({ label, icon, does }) => <Key key={label[0]} icon={icon} onPress={() => desk.run(does)}>{told(label)}</Key>)}
            {f.may("EnterCorrection") && f.vote?.form === "named" && f.vote.roll?.includes(id) && f.vote.declared_at === undefined && (
              <Key icon="page" onPress={() => desk.run({ open: { is: "correct", person: id } })}>{say("desk.enter_correction")}</Key>
            )}
          </div>
        )}
        {f.fresh && f.may("RecordAttendance") && <Attendance key={id} desk={desk} f={f} id={id} />}
        {f.fresh && f.may("SendMessage") && <Message key={`m${id}`} desk={desk} id={id} />}
        {f.fresh && person && <Mandate desk={desk} f={f} person={person} />}
      </div>
    </Side>
  );
}

function About({ f, id }: { f: Facts; id: string }): JSX.Element {
  const person = personOf(f, id);
  const attendance = f.attendance?.people[id];
  const lost = f.lost[id];
  const seat = seatOf(f, id);
  const room = f.session?.rooms[attendance?.room ?? person?.room ?? ""];
  return (
    <dl class="about">
      {person?.group !== undefined && <><dt>{say("desk.belongs_to")}</dt><dd>{groupOf(f, id)}</dd></>}
      {person?.title && <><dt>{say("desk.office_of")}</dt><dd>{person.title}</dd></>}
      <dt>{say("words.where")}</dt><dd>{[seat && say("desk.seat", { seat }), room?.name].filter(Boolean).join(" · ")}</dd>
      <dt>{say("desk.attendance")}</dt>
      <dd>{[told(attends(f, id)), attendance && moment(attendance.at / 1000), attendance && say(`desk.how.${attendance.how === "card" || attendance.how === "clerk" || attendance.how === "reply" ? attendance.how : "tablet"}`), attendance?.reason].filter(Boolean).join(" · ")}</dd>
      <dt>{say("desk.spoken_so_far")}</dt><dd>{told(spokenWords(f.desk?.speaking[id]))}</dd>
      {lost !== undefined && <><dt>{say("desk.device")}</dt><dd class="loss"><Icon name="lost" />{say("words.lost_since", { time: moment(lost / 1000) })}</dd></>}
    </dl>
  );
}

const KINDS: readonly AttendanceKind[] = ["present", "late", "online", "left_early", "absent_excused", "absent_unexcused"];

function Attendance({ desk, f, id }: { desk: Desk; f: Facts; id: string }): JSX.Element | null {
  const [kind, choose] = useState<AttendanceKind>(f.attendance?.people[id]?.kind ?? arrivalKind(f, id));
  const [reason, write] = useState("");
  const sitting = f.attendance?.sitting;
  if (sitting === undefined) return null;
  return (
    <div class="part">
      <h3>{say("desk.record_attendance")}</h3>
      <label class="inp"><span>{say("desk.how_attends")}</span>
        <select value={kind} onChange={(event) => choose(event.currentTarget.value as AttendanceKind)}>
          {KINDS.map((one) => <option key={one} value={one}>{say(`desk.attends.${one}`)}</option>)}
        </select>
      </label>
      <label class="inp"><span>{say("desk.reason")}</span>
        <input value={reason} data-chars={300} onInput={(event) => write(event.currentTarget.value)} />
      </label>
      <Key icon="done" onPress={() => desk.run({ command: { do: "RecordAttendance", sitting, people: [id], kind, reason } })}>{say("desk.record")}</Key>
    </div>
  );
}

function Message({ desk, id }: { desk: Desk; id: string }): JSX.Element {
  const [text, write] = useState("");
  const send = async (): Promise<void> => {
    if (await desk.ask({ do: "SendMessage", to: [id], text })) write("");
  };
  return (
    <div class="part">
      <label class="inp"><span>{say("desk.message_to_one")}</span>
        <textarea rows={2} value={text} data-chars={500} onInput={(event) => write(event.currentTarget.value)} />
      </label>
      <Key icon="bell" {...(text.trim() === "" ? { off: say("desk.write_first") } : {})} onPress={() => void send()}>{say("desk.send")}</Key>
    </div>
  );
}
