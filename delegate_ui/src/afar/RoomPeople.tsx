/** The people of an operator's room, each with the one thing that can be done for them. */

import type { JSX } from "preact";
import { hour } from "../../../hub/client/format.ts";
import { sorted } from "../../../hub/client/names.ts";
import { Key } from "../../../hub/client/parts/Key.tsx";
import type { AttendanceShape, Command, PersonShape } from "../../../hub/client/protocol.ts";
import { Panel } from "../Panel.tsx";
import { waitingIn } from "../../../hub/client/scenes/waiting.ts";
import { ATTENDING } from "../standing.ts";
import type { Tablet } from "../tablet.ts";
import { type TabletKey, say } from "../words.ts";
import { Card } from "./Card.tsx";
import { dotted, groupOf, whereabouts } from "./places.ts";

function presence({ live }: Tablet, person: string): AttendanceShape | undefined {
  const found = live.parts.attendance.value?.people[person];
  return found && ATTENDING.has(found.kind) ? found : undefined;
}

export function RoomPeople({ tablet }: { tablet: Tablet }): JSX.Element {
  const { people, own } = tablet.live.parts;
  const here = Object.values(people.value?.people ?? {}).filter(({ id }) => id !== own.value?.person && whereabouts(tablet.live, id) === own.value?.room);
  const present = here.filter(({ id }) => presence(tablet, id)).length;
  return (
    <Card title={say("tablet.afar.room_people")} note={say("tablet.site_count", { present, total: here.length })}>
      <ul>{sorted(here, ({ name }) => name).map((person) => <Person key={person.id} tablet={tablet} person={person} />)}</ul>
      <small>{say("tablet.afar.room_votes")}</small>
    </Card>
  );
}

/** For when a vote stands in the list's place: one that has lost its quorum waits for people to be checked in. */
export function SiteView({ tablet }: { tablet: Tablet }): JSX.Element {
  return <Panel tablet={tablet} title={say("tablet.afar.room_roll")}><RoomPeople tablet={tablet} /></Panel>;
}

function Person({ tablet, person: { id, name } }: { tablet: Tablet; person: PersonShape }): JSX.Element {
  const floor = tablet.live.parts.floor.value;
  const place = waitingIn(floor).findIndex(({ person }) => person === id) + 1;
  const speaks = floor?.speech?.person === id;
  const came = presence(tablet, id);
  const stands = came ? say("tablet.afar.room_since", { time: hour(came.at / 1000) }) : say("tablet.afar.room_absent");
  const act = speaks ? undefined : actFor(tablet, id);
  return (
    <li class={speaks || place === 1 ? "af-person next" : "af-person"}>
      <b class="serif">{name}</b>
      <small>{dotted(groupOf(tablet.live, id), speaks ? say("tablet.speaks") : place > 0 ? say("tablet.afar.room_place", { place }) : stands)}</small>
      {act && <Key icon={came ? "hand" : "done"} label={`${say(act[0])}: ${name}`} onPress={() => void tablet.act(`room:${id}`, act[1])}>{say(act[0])}</Key>}
    </li>
  );
}

function actFor(tablet: Tablet, person: string): readonly [TabletKey, Command] | undefined {
  const { attendance, floor, questioning, people } = tablet.live.parts;
  const sitting = attendance.value?.sitting;
  if (sitting === undefined) return undefined;
  if (!presence(tablet, person)) return ["tablet.check_in_short", { do: "CheckInCard", sitting, person, room: whereabouts(tablet.live, person) }];
  const request = Object.values(floor.value?.queue ?? {}).find((one) => one.person === person && !one.shut_out)?.id;
  if (request !== undefined) return ["tablet.withdraw", { do: "WithdrawInRoom", person, request }];
  const listed = people.value?.people[person]?.mandate;
  return listed && floor.value?.registration && questioning.value?.respondent === undefined ? ["tablet.ask", { do: "AskInRoom", person }] : undefined;
}
