import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { signal } from "@preact/signals";
import { POLL_MS, watchMissingSound } from "../../delegate_ui/src/afar/incoming-sound.ts";
import type { Standing } from "../../hub/client/media/again.ts";

test("sound is missing after three seconds without an audio packet, whatever video arrives", async (t) => {
  t.mock.timers.enable({ apis: ["setInterval"] });
  const state = signal<Standing>("on");
  const audio = { type: "inbound-rtp", kind: "audio", packetsReceived: 0 };
  const video = { ...audio, kind: "video" };
  const report = new Map(Object.entries({ audio, video })) as unknown as RTCStatsReport;
  const missing = watchMissingSound({ state, stats: () => Promise.resolve(report) });
  const seen: boolean[] = [];
  for (const packets of [0, 0, 0, 50, 0, 0, 0]) {
    audio.packetsReceived += packets;
    video.packetsReceived += 25;
    t.mock.timers.tick(POLL_MS);
    await setImmediate();
    seen.push(missing.value);
  }
  assert.deepEqual(seen, [false, false, true, false, false, false, true]);
  state.value = "off";
  assert.equal(missing.value, false);
});
