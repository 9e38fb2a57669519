/** Those who have come and whom a closed sitting shuts out: on every screen they are neither present nor absent. */

import type { AttendancePart } from "./protocol.ts";

export function isShutOut(roll: AttendancePart | undefined, person: string): boolean {
  return roll?.shut_out?.includes(person) === true;
}

/** How many of them are delegates. */
export function delegatesShutOut(roll: AttendancePart | undefined): number {
  return roll === undefined ? 0 : roll.total - roll.present - roll.absent;
}
