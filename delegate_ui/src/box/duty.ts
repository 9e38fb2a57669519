/** The step at which a member of the counting committee stands. */

import type { Objection, SealingShape, TrusteeShape } from "../../../hub/client/protocol.ts";
import type { Poll } from "./device.ts";

export type Duty =
  | "create" | "pledged" | "dealing" | "read" | "confirmed" | "sealed" | "broken" | "elsewhere" | "lost" | "wiped"
  | "watching" | "checking" | "open" | "turned" | "opened" | "others_opened" | "objected" | "hopeless";

export interface Known {
  readonly person: string;
  readonly sealing: SealingShape;
  /** The undecided vote under these keys. */
  readonly poll: Poll | undefined;
  /** The key is on this device; or it was, and this device has wiped it. */
  readonly holds: boolean;
  readonly erased: boolean;
  /** These three as this device found them. */
  readonly fingerprint: string | undefined;
  readonly code: string | undefined;
  readonly objection: Objection | undefined;
}

export function dutyOf(known: Known): Duty | undefined {
  const { stage, members } = known.sealing;
  const me = members[known.person];
  if (me === undefined) return undefined;
  if (stage === "broken") return "broken";
  if (stage === "discharged") return me.wiped || known.holds || known.erased || !me.pledge ? "wiped" : "elsewhere";
  if (me.wiped) return "lost";
  if (me.pledge === undefined) return "create";
  if (!known.holds) return "elsewhere";
  if (stage === "sealed") return known.poll ? atBox(known, known.poll) : "sealed";
  if (stage === "pledging") return "pledged";
  if (known.fingerprint === undefined) return "dealing";
  return me.confirmed ? "confirmed" : "read";
}

function atBox({ person, code, objection }: Known, { vote, box }: Poll): Duty {
  const turned = box.turned.includes(person);
  if (objection ?? (turned ? undefined : box.objections[person])) return "objected";
  if (vote.stage === "open") return "watching";
  if (box.missing === 0) return turned ? "opened" : "others_opened";
  if (box.wait === "few_ballots" || box.wait === "keys_lost") return "hopeless";
  if (turned) return "turned";
  return code === undefined ? "checking" : "open";
}

/** A member who misread the wall may still open; what the device itself found cannot be overruled. */
function mayRelent({ person, poll, code, objection }: Known): boolean {
  return code !== undefined && objection === undefined && poll?.box.objections[person] === "other_box" && poll.box.missing > 0;
}

export type Progress = "awaited" | "absent" | "done" | "holds" | "turned" | "objected" | "wiped";

/** How far one member is with the step at hand. */
export function progressOf({ sealing, poll }: Pick<Known, "sealing" | "poll">, who: string, one: TrusteeShape): Progress {
  const awaited = one.present ? "awaited" : "absent";
  if (poll?.box.turned.includes(who)) return "turned";
  if (one.wiped) return "wiped";
  if (poll?.box.objections[who]) return "objected";
  switch (sealing.stage) {
    case "pledging": return one.pledge ? "done" : awaited;
    case "dealing": return one.dealing ? "done" : awaited;
    case "confirming": return one.confirmed ? "done" : awaited;
    case "sealed": return one.present && !(poll?.box.wait && poll.box.missing > 0) ? "holds" : awaited;
    default: return awaited;
  }
}

/** Names the occasion on which the room waits for this member. */
export function callOf(known: Known): string | undefined {
  const [duty, { sealing, poll }] = [dutyOf(known), known];
  if (duty === "create" || duty === "dealing" || duty === "read") return `${sealing.id} ${sealing.stage}`;
  if (duty === "checking" || duty === "open" || duty === "objected") return `${poll?.vote.id} ${poll?.vote.stage}`;
  const idle = sealing.stage === "discharged" || (sealing.stage === "sealed" && (!poll?.box.wait || poll.box.turned.includes(known.person)));
  return duty === "elsewhere" && !idle ? `${sealing.id} ${poll?.vote.id}` : undefined;
}

/** What the member can press: to go on, and to say what is wrong. */
export interface Offer {
  readonly go?: "create" | "confirm" | "open";
  readonly stop?: "fingerprint" | "box" | "device" | "key";
}

export const isMade = ({ stage }: SealingShape): boolean => stage === "sealed" || stage === "discharged";

export function offerOf(known: Known): Offer | undefined {
  switch (dutyOf(known)) {
    case "create": return { go: "create" };
    case "read": return { go: "confirm", stop: "fingerprint" };
    case "confirmed": return { stop: "fingerprint" };
    case "elsewhere": return { stop: isMade(known.sealing) ? "key" : "device" };
    case "open": return { go: "open", stop: "box" };
    case "checking": case "others_opened": return { stop: "box" };
    case "objected": return mayRelent(known) ? { go: "open" } : undefined;
    default: return undefined;
  }
}
