import assert from "node:assert/strict";
import { test } from "node:test";
import { createMediaWire } from "../../../hub/client/media/wire.ts";

test("the recording mark outlasts a lost socket, until a hub answers without it", () => {
  const wire = createMediaWire(() => true);
  wire.heard({ say: "recording", on: true });
  wire.lost();
  assert.equal(wire.recording.value, true);
  wire.heard({ say: "recording", on: true });
  wire.opened();
  assert.equal(wire.recording.value, true);
  wire.lost();
  wire.opened();
  assert.equal(wire.recording.value, false);
});
