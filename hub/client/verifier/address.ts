/** What the part after `#` of /verify and /check says. It never reaches the hub. */

import { CODE_LENGTH, plainCode } from "../../verifiable/verify.mjs";

export interface Address { session: string; election: string }
export interface Spoiled extends Address { place: number; seed: string; bits: string }

export function verifyAddress(hash: string): (Address & { tracker: string }) | null {
  const [, session, election, rest = ""] = /^#(\d{1,9})\.([0-9a-f]{64})(?:\.([^.]*))?$/.exec(hash.toLowerCase().replaceAll("%20", "")) ?? [];
  const tracker = plainCode(rest);
  return session && election && tracker.length <= CODE_LENGTH ? { session, election, tracker } : null;
}

export function checkAddress(hash: string): Spoiled | null {
  const [, session, election, place, seed, bits] = /^#(\d{1,9})\.([0-9a-f]{64})\.(\d{1,9})\.([0-9a-f]{64})\.([0-9a-f]+)$/.exec(hash.toLowerCase()) ?? [];
  return session && election && seed && bits ? { session, election, place: Number(place), seed, bits } : null;
}
