/** What changes for one person during a sitting: where they attend, and that their mandate ends. */

import { HOME } from "../../hub/client/media/party.ts";
import type { AttendanceKind, PersonShape } from "../../hub/client/protocol.ts";
import type { Asking } from "./asking.ts";
import { type Facts, inGroup, personOf } from "./facts.ts";
import type { RowAct } from "./queue.ts";

/** How somebody attends who is marked present: in their own room. A body's remote member without a device has come in person. */
export function arrivalKind(f: Facts, id: string): AttendanceKind {
  const person = personOf(f, id);
  if (person?.represents) return "behalf";
  const inPerson = f.session?.host !== undefined && !Object.values(f.screens).some((screen) => screen.person === id);
  return f.session?.rooms[person?.room ?? ""]?.kind === "remote" && !inPerson ? "online" : "present";
}

/** Home from the hall; back into the hall from home. Nothing is asked: the same key takes it back. */
export function changePlace(f: Facts, id: string): RowAct[] {
  const person = personOf(f, id);
  if (person === undefined || inGroup(f) || !f.may("AttendFromHome")) return [];
  const kind = f.attendance?.people[id]?.kind;
  const home = person.room !== HOME || kind === "present" || kind === "late";
  return [{ id: "place", label: [home ? "desk.to_home" : "desk.to_hall"], icon: "home", does: { command: { do: "AttendFromHome", person: id, home } } }];
}

export function endMandate({ id, name }: PersonShape): Asking {
  return {
    title: ["desk.ask_end_mandate", { name }],
    consequence: ["desk.ask_end_mandate_then"],
    reason: "required",
    danger: ["desk.end_mandate"],
    run: (reason) => ({ do: "EndMandate", person: id, reason }),
  };
}
