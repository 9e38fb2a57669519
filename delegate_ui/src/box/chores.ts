/** Work that a device does by itself: begun when it is due, tried again, and dropped when it is due no more. */

import { computed, effect, untracked } from "@preact/signals";
import type { Outcome } from "../../../hub/client/asks.ts";
import { AGAIN } from "../../../hub/client/ballot.ts";
import { inSlices } from "../../../hub/client/box/slices.ts";
import type { Command } from "../../../hub/client/protocol.ts";
import type { Device } from "./device.ts";

const RETRIES_MS = [1000, 2000, 4000, 8000, 16_000];

/** Names the work that is due, if any is. */
type Due = () => string | false | undefined;
type Work = (over: AbortSignal) => Promise<void> | void;

/** Does the work once for each name; `over` ends it when the name changes. */
export function whenever(device: Device, due: Due, work: Work): void {
  const name = computed(due);
  device.gone.addEventListener("abort", effect(() => {
    if (!name.value) return undefined;
    const ending = new AbortController();
    untracked(async () => work(ending.signal)).catch((error: unknown) => {
      if (!ending.signal.aborted) throw error;
    });
    return () => ending.abort();
  }));
}

/** Work that needs the hub begins anew on a new link, and on "Thử lại". */
export function whenLinked(device: Device, due: Due, work: Work): void {
  whenever(device, () => {
    const name = device.fresh.value && due();
    return name && `${name} ${device.tries.value}`;
  }, work);
}

export function goOn(over: AbortSignal): void {
  if (over.aborted) throw new Error("due no more");
}

export async function rest(device: Device, ms: number, over: AbortSignal): Promise<void> {
  await device.pause(ms);
  goOn(over);
}

export async function until(holds: () => boolean, over: AbortSignal): Promise<void> {
  goOn(over);
  let wake = (): void => undefined;
  const woken = new Promise<void>((resolve) => { wake = () => resolve(); });
  const stop = effect(() => { if (holds()) wake(); });
  over.addEventListener("abort", wake);
  await woken;
  stop();
  over.removeEventListener("abort", wake);
  goOn(over);
}

const mayPass = (outcome: Outcome): boolean =>
  outcome.is === "unknown" || (outcome.is === "refused" && (outcome.reason === "stale" || AGAIN.has(outcome.reason)));

/** What went wrong, if anything did. Another tab may have been quicker, and that is as good. */
export function failureIn(outcome: Outcome): Outcome | undefined {
  return outcome.is === "recorded" || (outcome.is === "refused" && outcome.reason === "box_done_already") ? undefined : outcome;
}

/** Asks the same a few times while the hub cannot answer; returns the failure that remains. */
export async function insist(device: Device, command: Command, over: AbortSignal): Promise<Outcome | undefined> {
  let outcome = await device.live.ask(command);
  for (const ms of RETRIES_MS) {
    if (!mayPass(outcome)) break;
    await rest(device, ms, over);
    outcome = await device.live.ask(command);
  }
  goOn(over);
  return failureIn(outcome);
}

function* asLongAs<T>(may: () => boolean, work: Generator<void, T>): Generator<void, { value: T } | undefined> {
  while (may()) {
    const step = work.next();
    if (step.done) return step;
    yield;
  }
  return undefined;
}

/** Arithmetic in slices, which stands still while the processor is not `free`. */
export async function worked<T>(work: Generator<void, T>, over: AbortSignal, free = (): boolean => true): Promise<T> {
  for (;;) {
    await until(free, over);
    const done = await inSlices(asLongAs(() => !over.aborted && free(), work));
    goOn(over);
    if (done) return done.value;
  }
}
