// A way to sound and picture that never comes about is given up for a new one.
import assert from "node:assert/strict";
import { test } from "node:test";
import { CONNECTING_MS, feel, onState } from "../../../hub/client/media/pulse.ts";

test("connecting has an end", (t) => {
  t.mock.timers.enable({ apis: ["setInterval"] });
  const told: boolean[] = [];
  feel({ connectionState: "connecting" } as RTCPeerConnection, (hopeless) => told.push(hopeless));
  t.mock.timers.tick(CONNECTING_MS - 1);
  assert.equal(told.length, 0);
  t.mock.timers.tick(1);
  assert.deepEqual(told, [true]);
});

test("a browser that tells only of the way is followed by that", () => {
  const pc = new EventTarget();
  const told: string[] = [];
  onState(pc as RTCPeerConnection, (now) => told.push(now));
  for (const iceConnectionState of ["checking", "completed", "failed"]) {
    Object.assign(pc, { iceConnectionState }).dispatchEvent(new Event("iceconnectionstatechange"));
  }
  assert.deepEqual(told, ["connecting", "connected", "failed"]);
});
