import assert from "node:assert/strict";
import { test } from "node:test";
import { signal } from "@preact/signals";
import type { Caption } from "../../hub/client/protocol.ts";
import { createCaption } from "../../room_display/src/captions.ts";

test("a caption fades, and goes with its speech", (context) => {
  context.mock.timers.enable({ apis: ["setTimeout"] });
  const heard = signal<Caption | undefined>({ say: "caption", text: "Xin hết.", speech: "7", delay: 6 });
  const speech = signal<string | undefined>("7");
  const shown = createCaption(heard, speech);
  const text = (): string | undefined => shown.value?.text;
  assert.equal(text(), "Xin hết.");
  context.mock.timers.tick(15_000);
  assert.equal(text(), "");
  speech.value = "9";
  assert.equal(text(), undefined);
});
