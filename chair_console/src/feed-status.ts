/** The sentence that tells the technician whether remote participants see and hear the hall. */

import { say, turned } from "../../hub/client/media/words.ts";
import type { IconName } from "../../hub/client/parts/Icon.tsx";
import { type Facts, isExcluded, sittingOf } from "./facts.ts";
import type { Feed } from "./feed.ts";

interface Status {
  readonly icon: IconName;
  readonly text: string;
}

export function feedStatus({ sending, sender, devices }: Feed, f: Facts): Status {
  if (!sending.value) return { icon: "mute", text: say("hybrid.feed_off") };
  if (devices.microphone.trouble.value) return { icon: "mute", text: say("hybrid.feed_unheard") };
  if (devices.microphone.track.value === undefined) return { icon: "clock", text: say("hybrid.feed_opening") };
  if (sender.state.value === "broken") return { icon: "lost", text: turned(sender.reason.value) };
  if (sender.state.value !== "on") return { icon: "clock", text: say("hybrid.feed_joining") };
  const sitting = sittingOf(f);
  if (sitting?.closed)
    return { icon: "lock", text: say(excludesRemote(f) ? "hybrid.feed_excluded" : "hybrid.feed_private") };
  if (sitting?.stage !== "open") return { icon: "screen", text: say("hybrid.feed_ahead") };
  if (devices.meter.silent.value) return { icon: "mute", text: say("hybrid.feed_unheard") };
  return { icon: "screen", text: say(devices.camera.trouble.value ? "hybrid.feed_unseen" : "hybrid.feed_on") };
}

function excludesRemote(f: Facts): boolean {
  return Object.values(f.session?.rooms ?? {}).some(({ id, kind }) => kind === "remote" && isExcluded(f, `room/${id}`));
}
