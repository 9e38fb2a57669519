/** Break, closing and undo: what each says and does just now, or why it rests. */

import type { CommandName, UndoShape } from "../../hub/client/protocol.ts";
import { type Doing, closeSession, closeSitting } from "./asking.ts";
import { type Facts, MINUTE, inGroup, isLastSitting, sittingOf } from "./facts.ts";
import type { Phrase } from "./words.ts";

export type Offer<D = Doing> = { readonly does: D } | { readonly off: Phrase };
export type Slot = Offer & { readonly label: Phrase };

export const USUAL_BREAK = 15;
const LONGER = 5;

/** On the full minute. */
export function resumesAt(now: number, minutes: number): number {
  return Math.ceil((now + minutes * MINUTE) / MINUTE) * MINUTE;
}

function barred(f: Facts, command: CommandName): Phrase | undefined {
  if (!f.fresh) return ["desk.nothing_is_sent"];
  if (inGroup(f)) return ["desk.off.group"];
  return f.may(command) ? undefined : ["desk.chair_does"];
}

export function notSitting(f: Facts): Phrase {
  if (f.session?.stage === "closed") return ["desk.session_closed"];
  return [sittingOf(f)?.stage === "planned" ? "desk.not_opened" : "desk.all_sittings_over"];
}

/** Only ever opens a question. */
export function endSlot(f: Facts): Slot {
  const sitting = sittingOf(f);
  const label: Phrase = [isLastSitting(f) ? "desk.close_session" : "desk.close_sitting"];
  const off = barred(f, "CloseSitting");
  if (off) return { label, off };
  if (sitting === undefined || sitting.stage === "planned" || f.session?.stage === "closed") return { label, off: notSitting(f) };
  if (f.vote?.stage === "open") return { label, off: ["desk.off.voting"] };
  return { label, does: sitting.stage === "closed" ? closeSession(f) : closeSitting(sitting) };
}

/** The usual break in one press; during one, five minutes more. */
export function breakSlot(f: Facts): Slot {
  const sitting = sittingOf(f);
  const resting = sitting?.stage === "suspended";
  const label: Phrase = resting ? ["desk.break_longer", { minutes: LONGER }] : ["desk.suspend"];
  const off = barred(f, resting ? "ChangeResumption" : "SuspendSitting");
  if (off) return { label, off };
  if (resting) {
    const resumes_at = resumesAt(Math.max(f.now, sitting.resumes_at ?? 0), LONGER);
    return { label, does: { command: { do: "ChangeResumption", sitting: sitting.id, resumes_at } } };
  }
  if (sitting?.stage !== "open") return { label, off: notSitting(f) };
  // Counting paper takes its time, and the council need not sit and watch.
  if (f.vote?.stage === "open" && (f.vote.form !== "paper" || f.vote.halt)) return { label, off: ["desk.off.voting"] };
  return { label, does: { command: { do: "SuspendSitting", sitting: sitting.id, resumes_at: resumesAt(f.now, USUAL_BREAK) } } };
}

/** Only whoever did these, or presides, takes them back. */
const OWN_TO_UNDO: ReadonlySet<string> = new Set(["ItemStarted", "ItemFinished", "VotePrepared", "SittingSuspended"]);

/** Return the act that this desk can take back just now. */
export function undoable(f: Facts): UndoShape | undefined {
  const undo = f.desk?.undo;
  if (!f.fresh || !f.may("Undo") || undo === undefined || undo.until <= f.now) return undefined;
  return OWN_TO_UNDO.has(undo.act) && undo.actor !== f.own?.person && !f.may("StartItem") ? undefined : undo;
}
