/** The hub's permission to keep copies. Asking for it also renews the key's cookie. */

import { computed, signal } from "@preact/signals";
import { fetched } from "../../../../hub/client/documents/shelf.ts";
import { followKey } from "./vault.ts";

export interface Lease {
  readonly person: string;
  readonly session: number;
  /** The hub's time (ms) when it was given, and the device's. */
  readonly now: number;
  readonly at: number;
  /** How long anything may be kept, and how long what is kept for the session only. */
  readonly seconds: number;
  readonly sessionSeconds: number;
}

export const lease = signal<Lease | undefined>(undefined);

/** Browsers withhold encryption and service workers from plain HTTP. */
export const canKeep = (): boolean => isSecureContext;

export const sessionUntil = ({ at, sessionSeconds }: Lease): number => at + sessionSeconds * 1000;

/** The time limits are looked at this often. */
export const LOOK_MS = 15_000;
const looks = signal(0);

export const sessionOver = computed(() => {
  void looks.value;
  return lease.value !== undefined && Date.now() >= sessionUntil(lease.value);
});

export function lookAtTime(): void {
  looks.value += 1;
  void followKey();
}

/** Never rejects: the next shelf tries again. */
export async function renew(): Promise<void> {
  try {
    const terms = await (await fetched("/shelf/lease?door=seat")).json();
    await followKey();
    lease.value = { ...terms, at: Date.now() };
  } catch {
    // The lease that there is runs on.
  }
}
