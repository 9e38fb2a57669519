/** An account's own duty opens the desk, but its keys go by the session's list: what helps whoever has no duty there. */

import type { Role } from "../../hub/client/protocol.ts";
import type { Facts } from "./facts.ts";
import type { Phrase } from "./words.ts";

const AT_DESK: ReadonlySet<Role> = new Set(["presiding", "presidium", "secretary", "group_secretary", "clerk", "technician"]);

/** Undefined where the desk works, or the session is closed and nobody's does. */
export function remedyFor({ session, own }: Facts, person: string): Phrase | undefined {
  if (session === undefined || session.stage === "closed") return undefined;
  if (own === undefined) return ["desk.only_looks_add", { person }];
  return own.roles.some((role) => AT_DESK.has(role)) ? undefined : ["desk.only_looks_tick", { name: own.name }];
}
