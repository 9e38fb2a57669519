/** The offline page gives way to the live screen as soon as the hub answers: a vote may be open. */

import { type ReadonlySignal, signal } from "@preact/signals";
import { isReady } from "../../../../hub/client/connection.ts";
import { Gone, hubSource } from "../../../../hub/client/documents/shelf.ts";
import { currentAddress } from "../sitting.ts";

const ASK_MS = 2000;
/** Longer than a note waits before it is saved. */
const STILL_MS = 3000;

/** The worker waits longer for an address with `returning`; the live screen takes it out again. */
export function toLiveScreen(): void {
  const address = currentAddress();
  address.searchParams.set("returning", "");
  location.replace(address);
}

/** A hub without its record is healthy and serves no page, so the shelf is asked too. */
async function answers(): Promise<boolean> {
  return (await isReady("/healthz")) && hubSource("seat").shelf().then(() => true, (error) => error instanceof Gone);
}

/** Returns whether the hub is back. Typing and drawing are not interrupted. */
export function returnWithHub(): ReadonlySignal<boolean> {
  const back = signal(false);
  let touched = -Infinity;
  const touch = (): void => { touched = performance.now(); };
  addEventListener("input", touch, true);
  addEventListener("pointermove", ({ buttons }) => buttons > 0 && touch(), true);
  const ask = async (): Promise<void> => {
    back.value = await answers();
    if (back.peek() && performance.now() - touched > STILL_MS) toLiveScreen();
    else setTimeout(ask, ASK_MS * (0.5 + Math.random()));
  };
  setTimeout(ask, ASK_MS / 2);
  return back;
}
