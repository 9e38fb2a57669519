/** Who sits where, and what stands under their picture. */

import type { Live } from "../../../hub/client/live.ts";
import { named, partyName } from "../../../hub/client/media/party.ts";
import { operates } from "../joining.ts";
import { nameOf, shortGroup, siteOf } from "../people.ts";
import { ATTENDING } from "../standing.ts";
import { said, say } from "../words.ts";

export function whereabouts({ parts }: Live, person: string): string {
  return parts.attendance.value?.people[person]?.room ?? parts.people.value?.people[person]?.room ?? "";
}

export function ownParty(live: Live): string {
  const own = live.parts.own.value;
  return operates(live) ? `room/${own?.room}` : `person/${own?.person}`;
}

export function groupOf({ parts }: Live, person: string): string {
  const group = shortGroup(parts.people.value, person);
  return typeof group === "string" ? group : said(group);
}

export function dotted(...facts: readonly (string | false | undefined)[]): string {
  return facts.filter(Boolean).join(" · ");
}

/** "Tổ 6 · Hội trường". */
export function origin(live: Live, person: string): string {
  const session = live.parts.session.value;
  const room = whereabouts(live, person);
  return dotted(groupOf(live, person), siteOf(session, room) ?? session?.rooms[room]?.name);
}

export interface Caption { readonly name: string; readonly note: string; readonly speaks?: boolean }

export function captionOf(live: Live, party: string): Caption {
  const { people, session, floor, attendance } = live.parts;
  const { kind, id } = named(party);
  const name = partyName({ people: people.value, session: session.value }, party);
  const speaker = floor.value?.speech?.person;
  if (kind === "person") return { name, note: origin(live, id), speaks: speaker === id };
  if (speaker !== undefined && whereabouts(live, speaker) === id) {
    return { name, note: say("tablet.afar.is_speaking", { name: nameOf(people.value, speaker) }), speaks: true };
  }
  const count = Object.values(attendance.value?.people ?? {}).filter((one) => one.room === id && ATTENDING.has(one.kind)).length;
  return { name, note: count > 0 ? say("tablet.afar.room_count", { count }) : "" };
}
