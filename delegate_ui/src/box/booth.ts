/** Joins the voter and the keeper with this page: its storage, its network, and the panel that is open. */

import { computed, effect, signal, untracked } from "@preact/signals";
import { fetchPatiently } from "../../../hub/client/patience.ts";
import { lasting } from "../../../hub/client/storage.ts";
import { isReading } from "../documents/showing.ts";
import { covers } from "../page.ts";
import type { Tablet } from "../tablet.ts";
import { whenever } from "./chores.ts";
import { type Device, watched } from "./device.ts";
import { callOf } from "./duty.ts";
import { Keeper } from "./keeper.ts";
import { Voter } from "./voter.ts";

export interface Booth { readonly device: Device; readonly voter: Voter; readonly keeper: Keeper }
export interface BoothProps { tablet: Tablet; booth: Booth }

async function listAt(path: string): Promise<readonly string[] | undefined> {
  try {
    const list: unknown = await (await fetchPatiently(path)).json();
    return Array.isArray(list) ? list.map(String) : undefined;
  } catch {
    return undefined;
  }
}

export function toKeys({ view, tab }: Tablet): void {
  view.value = { is: "keys" };
  tab.value = "now";
}

/** The member's page opens once when the room waits for it, never over other work; and it gives way to votes and results. */
function lead(tablet: Tablet, { device, keeper }: Booth): void {
  const { vote, own } = tablet.live.parts;
  const call = (): string | undefined => keeper.known.value && callOf(keeper.known.value);
  const leave = (): void => { if (tablet.view.value.is === "keys") tablet.view.value = { is: "now" }; };
  whenever(device, call, () => {
    if (tablet.view.value.is === "now" && !isReading(tablet) && !own.value?.speaking && !covers(vote.value, own.value)) toKeys(tablet);
  });
  whenever(device, () => vote.value && `${vote.value.id} ${vote.value.stage}`, () => {
    if (vote.value?.stage === "open" || (!call() && !keeper.known.value?.poll)) leave();
  });
  whenever(device, () => keeper.duty.value === undefined && "no member", leave);
}

function boothOf(tablet: Tablet, device: Device): Booth {
  const voter = new Voter(device);
  const booth = { device, voter, keeper: new Keeper(device, () => !voter.pressing.value) };
  whenever(device, () => voter.stand.value === "handed" && "handed", () => tablet.marking.set(""));
  lead(tablet, booth);
  return booth;
}

export function openBooth(tablet: Tablet): void {
  const [{ live, fresh }, writes] = [tablet, signal(0)];
  const person = computed(() => live.welcome.value?.person);
  const served = computed(() => live.welcome.value?.session);
  addEventListener("storage", () => { writes.value += 1; });
  effect(() => {
    if (person.value === undefined || served.value === undefined) return undefined;
    const [session, leaving] = [String(served.value), new AbortController()];
    const device: Device = {
      live, fresh, session, person: person.value, memory: watched(lasting, writes), tries: signal(0), gone: leaving.signal,
      fetch: (what) => listAt(`/box/${session}/${what}`),
      pause: (ms) => new Promise((resolve) => setTimeout(resolve, ms)),
    };
    tablet.booth.value = untracked(() => boothOf(tablet, device));
    return () => leaving.abort();
  });
}
