/** What the desk does differently in a body's meeting. */

import type { Command, PersonShape } from "../../../hub/client/protocol.ts";
import { type NextAct, DUE, NOT_DUE } from "../act.ts";
import { type Facts, isHere, sittingOf } from "../facts.ts";
import { arrivalKind } from "../person-acts.ts";
import type { Phase } from "../phase.ts";

const URGENT: ReadonlySet<Phase> = new Set(["ready", "open", "interrupted", "counting", "closed"]);

/** A typed conclusion is saved before the meeting moves on, and every note before the papers are drafted. */
export function bodyAct(f: Facts, phase: Phase): NextAct | undefined {
  if (f.session?.host === undefined || URGENT.has(phase)) return undefined;
  const over = phase === "session_closed";
  if (f.typed && (over || f.typed !== "note")) {
    return {
      mode: "now",
      act: "save_note",
      icon: "pen",
      label: [`laptop.save_${f.typed}`],
      small: DUE,
      bold: ["laptop.save_why"],
      does: { open: { is: "saveNote" } },
    };
  }
  if (!over) return undefined;
  if (f.unsentNotes)
    return {
      mode: "locked",
      act: "unsent_notes",
      label: ["laptop.papers"],
      small: NOT_DUE,
      bold: ["laptop.unsent_count", { count: f.unsentNotes }],
    };
  if (!f.session.host.bodies?.length) return undefined;
  return {
    mode: "now",
    act: "papers",
    icon: "page",
    reason: ["desk.next_step"],
    label: ["laptop.papers"],
    small: DUE,
    bold: ["laptop.papers_why"],
    does: { open: { is: "papers" } },
  };
}

export function isPresent(f: Facts, id: string): boolean {
  return isHere(f, id) || f.attendance?.people[id]?.kind === "behalf";
}

export function presentGuests(f: Facts): readonly string[] {
  return (f.notes?.guests ?? []).filter((id) => isPresent(f, id));
}

/** Unticking corrects a mistake before the opening, and records a departure after it. */
export function toggleAttendance(f: Facts, person: PersonShape): Command {
  const sitting = sittingOf(f);
  const absent = sitting?.stage === "planned" ? "absent_unexcused" : "left_early";
  return {
    do: "RecordAttendance",
    sitting: sitting?.id ?? "",
    people: [person.id],
    kind: isPresent(f, person.id) ? absent : arrivalKind(f, person.id),
  };
}
