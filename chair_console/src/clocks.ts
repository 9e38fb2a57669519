/** What is wrong with the server's clock, as its record knows or as this desk's own device sees it. */

import { date, dial, hour, hours, oclock } from "../../hub/client/format.ts";
import type { Doing } from "./asking.ts";
import type { Facts } from "./facts.ts";
import { say } from "./words.ts";

/** Two people's watches differ by as much. */
const AGREE_MS = 120_000;

export interface ClockTrouble {
  readonly why: string;
  /** Whether somebody may say that the server is right after all. */
  readonly asks: boolean;
  /** The hub's time (ms). */
  readonly now: number;
}

const dated = (ms: number): string => say("desk.hour_of_day", dial(ms));

/** Nothing while the server's clock seems right; `here` is what this device's own says (ms since 1970). */
export function clockTrouble(f: Facts, here: number): ClockTrouble | undefined {
  if (!f.fresh) return undefined;
  const now = f.now / 1000;
  const known = f.desk?.clock;
  if (known !== undefined) {
    const by = say(`words.span_${known.unit}`, { count: known.count });
    return { why: say(`words.clock_${known.amiss}`, { by, time: hour(now), day: date(now) }), asks: f.may("ConfirmHour"), now };
  }
  const there = oclock(now);
  if (Math.abs(here - there) < AGREE_MS) return undefined;
  const told = (ms: number): string => (dial(here).day === dial(there).day ? dial(ms).time : dated(ms));
  return { why: say("desk.clock_here", { here: told(here), there: told(there) }), asks: false, now };
}

/** The question before the server's clock is believed: what each clock says, and which times will change. */
export function confirmHour(now: number, here: number): Doing {
  const spell = hours.value.at(-1);
  const shown = dated(oclock(now));
  const server = spell?.machine === undefined ? shown : dated(now - spell.machine / 1000);
  const changes = spell?.witnessed ? "desk.ask_clock_right_from_now" : "desk.ask_clock_right_back";
  const since = dated(oclock(Math.ceil((spell?.since ?? 0) / 1000)));
  return { open: { is: "ask", asking: {
    title: ["desk.ask_clock_right", { server }],
    consequence: [server === shown ? "desk.ask_clock_right_then" : changes, { server, shown, since, here: dated(here) }],
    danger: ["desk.clock_right"],
    run: () => ({ do: "ConfirmHour" }),
  } } };
}
