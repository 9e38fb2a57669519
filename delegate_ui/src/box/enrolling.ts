/** A present delegate's latest device keeps one unused credential with the hub, and nobody notices. */

import { type ReadonlySignal, computed, signal } from "@preact/signals";
import { Forgetful } from "../../../hub/client/box/vault.ts";
import type { Wallet } from "../../../hub/client/box/wallet.ts";
import type { EnrolCredential } from "../../../hub/client/protocol.ts";
import { attends } from "../standing.ts";
import { insist, rest, whenLinked, whenever } from "./chores.ts";
import type { Device, Mishap } from "./device.ts";

/** So that a hall does not enrol in one instant, and one of two tabs is first. */
const SPREAD_MS = 1500;

/** It names the vote: a key whose answer was lost may be on that roll, and must not come on a second one. */
function wanting({ live }: Device, wallet: Wallet): string | undefined {
  const [own, box] = [live.parts.own.value, live.parts.box.value];
  if (!box?.enrolling || !own?.may_vote || !attends(own) || live.ballot.value.superseded) return undefined;
  return wallet.holds(own.credential) ? undefined : `${own.credential} ${box.vote?.election} ${Object.keys(box.past).length}`;
}

/** Returns why this device is not ready for a ballot, once it has tried. */
export function keepEnrolled(device: Device, wallet: Wallet): ReadonlySignal<Mishap | undefined> {
  const [want, mishap] = [computed(() => wanting(device, wallet)), signal<Mishap | undefined>(undefined)];
  let command: EnrolCredential | undefined;
  whenever(device, () => want.value ?? "nothing", () => {
    command = undefined;
    mishap.value = undefined;
  });
  whenLinked(device, () => want.value, async (over) => {
    mishap.value = undefined;
    await rest(device, Math.random() * SPREAD_MS, over);
    try {
      mishap.value = await insist(device, (command ??= wallet.enrol()), over);
    } catch (error) {
      if (!(error instanceof Forgetful)) throw error;
      mishap.value = "storage";
    }
  });
  return mishap;
}
