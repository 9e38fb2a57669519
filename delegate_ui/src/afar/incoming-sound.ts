/** Whether any sound reaches this device. The hub names the hall's slot even while the hall sends nothing. */

import { type ReadonlySignal, effect, signal } from "@preact/signals";
import type { Receiver } from "../../../hub/client/media/receiver.ts";

export const POLL_MS = 1_000;
const EMPTY_POLLS = 3;

/** Returns a signal that is true while the receiver is connected and no audio packet has come for three seconds. */
export function watchMissingSound(receiver: Pick<Receiver, "state" | "stats">): ReadonlySignal<boolean> {
  const missing = signal(false);
  effect(() => {
    missing.value = false;
    if (receiver.state.value !== "on") return undefined;
    let before = 0;
    let emptyPolls = 0;
    const poll = async (): Promise<void> => {
      const packets = audioPackets(await receiver.stats());
      emptyPolls = packets === before ? emptyPolls + 1 : 0;
      before = packets;
      missing.value = emptyPolls >= EMPTY_POLLS;
    };
    // A connection that closes meanwhile has no statistics.
    const timer = setInterval(() => void poll().catch(() => undefined), POLL_MS);
    return () => clearInterval(timer);
  });
  return missing;
}

function audioPackets(report: RTCStatsReport | undefined): number {
  const all: RTCInboundRtpStreamStats[] = [...(report?.values() ?? [])];
  const audio = all.filter(({ type, kind }) => type === "inbound-rtp" && kind === "audio");
  return audio.reduce((sum, { packetsReceived = 0 }) => sum + packetsReceived, 0);
}
