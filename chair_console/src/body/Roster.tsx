/** Members and guests by name, in the seat plan's place. A tick records attendance, and a name gives the floor. */

import type { JSX } from "preact";
import { checkInDay } from "../../../hub/client/check-in.ts";
import { Icon } from "../../../hub/client/parts/Icon.tsx";
import { Key } from "../../../hub/client/parts/Key.tsx";
import type { PersonShape } from "../../../hub/client/protocol.ts";
import type { Desk } from "../desk.ts";
import { type Facts, delegatesOf, nameOf, personOf, queueOf, sittingOf } from "../facts.ts";
import { mayPrepare } from "../other-acts.ts";
import { joined, say } from "../words.ts";
import { isPresent, toggleAttendance } from "./acts.ts";

export function Roster({ desk }: { desk: Desk }): JSX.Element {
  const f = desk.facts.value;
  const sitting = sittingOf(f);
  const members = delegatesOf(f);
  const guests = (f.notes?.guests ?? []).flatMap((id) => personOf(f, id) ?? []).filter(({ mandate }) => !mandate);
  const missing = members
    .map(({ id }) => id)
    .filter((id) => !isPresent(f, id) && f.attendance?.people[id]?.kind !== "absent_excused");
  const open = sitting?.stage === "open";
  const day = checkInDay(f.session, sitting, f.now);
  const planned = sitting?.stage === "planned" && mayTick(f);
  return (
    <section class="pn roster" aria-label={say("laptop.people")}>
      <div class="ph">
        <h2>
          {say("laptop.people")}{" "}
          <small>
            {day && say("desk.check_in_on", { day })}
            {planned ? say("laptop.tick_hint") : open && f.may("GiveFloorTo") && say("laptop.speak_hint")}
          </small>
        </h2>
        {planned && missing.length > 0 && (
          <Key
            look="plain"
            icon="done"
            onPress={() =>
              desk.run({ command: { do: "RecordAttendance", sitting: sitting.id, people: missing, kind: "present" } })
            }
          >
            {say("laptop.all_present")}
          </Key>
        )}
        {open && f.may("PrepareVote") && mayPrepare(f) && (
          <Key look="plain" icon="vote" onPress={() => desk.run({ open: { is: "prepare" } })}>
            {say("laptop.vote")}
          </Key>
        )}
      </div>
      <ul>
        {[...members, ...guests].map((person) => (
          <Row key={person.id} desk={desk} person={person} />
        ))}
      </ul>
    </section>
  );
}

function mayTick(f: Facts): boolean {
  const sitting = sittingOf(f);
  return f.may("RecordAttendance") && sitting?.stage !== "closed" && !checkInDay(f.session, sitting, f.now);
}

/** Whoever speaks is present, so an unticked person is ticked first. */
function choose(desk: Desk, person: PersonShape): void {
  const f = desk.facts.value;
  const stage = sittingOf(f)?.stage;
  const speech = f.floor?.speech;
  if (stage === "planned" && mayTick(f)) return desk.run({ command: toggleAttendance(f, person) });
  if (stage !== "open" || !f.may("GiveFloorTo")) return desk.show("person", person.id);
  if (speech?.person === person.id) return desk.run({ command: { do: "EndSpeech", speech: speech.id } });
  const request = queueOf(f).find((waiting) => waiting.person === person.id);
  const arrival = isPresent(f, person.id) || !f.may("RecordAttendance") ? [] : [toggleAttendance(f, person)];
  void desk.askInTurn(arrival).then(
    (done) =>
      done &&
      desk.run({
        command: request
          ? { do: "GiveFloor", request: request.id }
          : { do: "GiveFloorTo", person: person.id, kind: "discussion" },
      }),
  );
}

function Row({ desk, person }: { desk: Desk; person: PersonShape }): JSX.Element {
  const f = desk.facts.value;
  const raised = queueOf(f).some((request) => request.person === person.id);
  const attendance = f.attendance?.people[person.id];
  const excuse =
    attendance?.kind === "absent_excused" ? [say("desk.attends.absent_excused"), attendance.reason ?? ""] : [];
  const capacity = person.represents
    ? say("desk.stands_in", { name: nameOf(f, person.represents) })
    : say("laptop.guest");
  const tick = (event: Event): void => {
    event.preventDefault(); // the box shows only what the hub has recorded
    desk.run({ command: toggleAttendance(f, person) });
  };
  return (
    <li>
      <label class="pick">
        <input
          type="checkbox"
          checked={isPresent(f, person.id)}
          aria-label={say("laptop.is_present", { name: person.name })}
          disabled={!mayTick(f)}
          onClick={tick}
        />
      </label>
      <Key look="plain" pressed={f.floor?.speech?.person === person.id} onPress={() => choose(desk, person)}>
        <span>
          <b>{person.name}</b>
          <small>
            {joined([raised ? ["laptop.raised"] : "", ...excuse, person.mandate ? "" : capacity, person.title])}
          </small>
        </span>
        {raised && <Icon name="hand" />}
      </Key>
    </li>
  );
}
