// The hub answers a command before it sends the change, so a second press can repeat what is done.
import assert from "node:assert/strict";
import { test } from "node:test";
import { signal } from "@preact/signals";
import { createAsking } from "../../chair_console/src/desk.ts";
import type { Live } from "../../hub/client/live.ts";

test("the refusal of what was just done is no failure, and any other is", async ({ mock }) => {
  mock.timers.enable({ apis: ["setTimeout"] });
  let now = 0;
  mock.method(performance, "now", () => now);
  let asked = 0;
  const ask = async () =>
    asked++ === 0 ? { is: "recorded", number: 1 } : { is: "refused", reason: "speech_over", values: {} };
  const desk = createAsking({ ask, welcome: signal(undefined) } as unknown as Live);
  const fails = async (request: string): Promise<boolean> => {
    await desk.ask({ do: "GiveFloor", request });
    return desk.answer.value !== undefined;
  };
  assert.deepEqual([await fails("r1"), await fails("r1"), await fails("r2")], [false, false, true]);
  now = 3000;
  assert.equal(await fails("r1"), true);
});
