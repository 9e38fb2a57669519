/** Says in words why sound and video do not connect: the media process, or the network to it. */

import type { Receiver } from "./receiver.ts";
import type { MediaWire } from "./wire.ts";
import { say, turned } from "./words.ts";

const REFUSALS: ReadonlySet<string> = new Set(["media_away", "media_off", "full"]);

/** Returns the failing part and what helps; undefined while connected or still trying. */
export function connectionFault(
  wire: Pick<MediaWire, "unreachable">,
  receiver: Pick<Receiver, "state" | "reason">,
): string | undefined {
  if (receiver.state.value === "on" || receiver.state.value === "off") return undefined;
  if (REFUSALS.has(receiver.reason.value)) return turned(receiver.reason.value);
  const { fault, port = 0 } = wire.unreachable.value ?? {};
  return fault ? say(`hybrid.fault.${fault}`, { port: String(port) }) : undefined;
}
