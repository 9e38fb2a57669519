/** What the gold key can say, and the act that is next whenever nothing else is: on to the next item. */

import { stateOf } from "../../hub/client/item-state.ts";
import { itemSubject } from "../../hub/client/item-subject.ts";
import type { GoldMode } from "../../hub/client/parts/gold.ts";
import type { IconName } from "../../hub/client/parts/Icon.tsx";
import type { Why } from "../../hub/client/why.ts";
import { type Doing, closeSitting } from "./asking.ts";
import { budget } from "./delay.ts";
import { type Facts, inGroup, isLastSitting, itemOf, itemsLeft, nextToSpeak, numberOf, sittingOf } from "./facts.ts";
import { endingItem, unanswered } from "./unanswered.ts";
import type { Phrase, Words } from "./words.ts";

export interface NextAct {
  readonly mode: GoldMode;
  /** Names the act and what it acts on; when it changes the key rests. */
  readonly act: string;
  readonly label: Words;
  readonly reason?: Words;
  readonly icon?: IconName;
  readonly number?: number;
  /** Beside the key: why now, or why not yet. */
  readonly small: Phrase;
  readonly bold: Words;
  readonly does?: Doing;
  /** The refusal it would meet while it is locked; its rule answers "why not?". */
  readonly why?: Why;
  /** It is for somebody else to do. */
  readonly others?: boolean;
}

export const DUE: Phrase = ["desk.next_act"];
export const NOT_DUE: Phrase = ["desk.nothing_due"];
/** An act named so is a suggestion that the desk can pass over. */
export const STEP = "step:";

/** Passed over, it comes up again after another item: nothing is forgotten for good. */
const returnTo = (f: Facts, item: string): string => `${STEP}return:${item}:${f.agenda?.under_way ?? ""}`;

/** To the next item, back to one that lacks its vote, or to the end of the sitting when nothing is left. */
export function onwards(f: Facts, bold: Phrase, ready = true): NextAct | undefined {
  const ahead = [f.agenda?.next, ...f.desk?.ahead?.items ?? []];
  const next = itemOf(f, ahead.find((id) => id !== undefined && !f.passedOver?.has(returnTo(f, id))));
  const owed = f.desk?.ahead?.owed === true;
  const shared = ready && !owed ? { mode: "now" as const, small: DUE } : { mode: "allowed" as const, small: NOT_DUE };
  const why: Phrase = owed ? ["desk.still_unvoted"] : bold;
  if (next === undefined) return closing(f, shared, owed || !ready ? why : undefined);
  const number = numberOf(f.agenda, next.id);
  const back = next.unvoted ?? (number ?? 0) < (numberOf(f.agenda, f.agenda?.under_way) ?? 0);
  const begun = next.used > 0;
  const waits = back && strayed(f);
  return {
    ...shared, act: back ? returnTo(f, next.id) : `start:${next.id}`, label: itemSubject(next.title, f.agenda), bold: why,
    ...(waits ? { small: [begun ? "desk.begun_waits" : "desk.opened_early"], bold: ["desk.waits_for_turn"] } : {}),
    reason: next.unvoted ? ["desk.back_to_unvoted"] : back ? [begun ? "desk.back_to_begun" : "desk.back_to_skipped"] : f.agenda?.under_way === undefined ? ["desk.start_item"] : ["words.next_item"],
    ...(number === undefined ? {} : { number }),
    does: starting(f, next.id, waits),
  };
}

/** Little of its time is used, nobody was asked to speak and nothing was decided. */
function hardlyBegun(f: Facts): boolean {
  const item = itemOf(f, f.agenda?.under_way);
  if (item === undefined || f.floor?.registration || (f.vote?.item === item.id && f.vote.stage === "declared")) return false;
  return item.kind === "closing" || budget(item.used, item.started_at, item.minutes, f.now).used < Math.max(1, item.minutes / 4);
}

/** Opened ahead of its turn and hardly begun, it was opened by mistake; a closing speech always was. */
function strayed(f: Facts): boolean {
  const before = itemOf(f, f.agenda?.order[(numberOf(f.agenda, f.agenda?.under_way) ?? 0) - 2]);
  return before !== undefined && stateOf(f.agenda, before) === "next" && hardlyBegun(f);
}

/** Out of order, an item that has hardly begun, still has speakers or lacks its vote is only interrupted. */
export function starts(f: Facts, item: string): Doing {
  const unfinished = hardlyBegun(f) || f.desk?.ahead?.owed === true || f.floor?.speech !== undefined || nextToSpeak(f) !== undefined || unanswered(f).length > 0;
  const back = (numberOf(f.agenda, item) ?? 0) < (numberOf(f.agenda, f.agenda?.under_way) ?? 0);
  const waits = (back && strayed(f)) || (unfinished && item !== f.agenda?.next);
  return starting(f, item, waits);
}

function starting(f: Facts, item: string, waits: boolean): Doing {
  return waits ? { command: { do: "StartItem", item, leave_waiting: true } } : endingItem(f, { do: "StartItem", item });
}

function closing(f: Facts, shared: Pick<NextAct, "mode" | "small">, why: Phrase | undefined): NextAct | undefined {
  const sitting = inGroup(f) ? undefined : sittingOf(f);
  const count = itemsLeft(f);
  return sitting && {
    ...shared, act: `close:${sitting.id}`, icon: "done", reason: ["desk.next_step"], label: [isLastSitting(f) ? "desk.close_session" : "desk.close_sitting"],
    bold: why ?? (count > 0 ? ["desk.left.count", { count }] : ["desk.programme_done"]), does: closeSitting(sitting),
  };
}
