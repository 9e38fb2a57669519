import assert from "node:assert/strict";
import { test } from "node:test";
import type { SessionPart } from "../../hub/client/protocol.ts";
import { LINGER_MS, MOST_LINES, createLines } from "../../portal/src/lines.ts";
import { standingOf } from "../../portal/src/standing.ts";

test("captions add up within a speech, outlast it a little, and never pass to the next speaker", (context) => {
  context.mock.timers.enable({ apis: ["setTimeout"] });
  const { said, take } = createLines();
  const count = (): number | undefined => said.value?.lines.length;
  for (let n = 0; n <= MOST_LINES; n++) take({ say: "caption", text: `${n}`, speech: "7" });
  take({ say: "caption" });
  context.mock.timers.tick(LINGER_MS - 1);
  assert.equal(count(), MOST_LINES);
  take({ say: "caption", text: "Thưa", speech: "9" });
  context.mock.timers.tick(LINGER_MS);
  assert.equal(count(), 1);
  take({ say: "caption" });
  context.mock.timers.tick(LINGER_MS);
  assert.equal(count(), undefined);
});

test("a break is marked, and a speech that ended in it goes", (context) => {
  context.mock.timers.enable({ apis: ["setTimeout"] });
  const { said, take, resumed } = createLines();
  for (const text of ["một", "hai"]) {
    resumed();
    take({ say: "caption", text, speech: "7" });
  }
  assert.deepEqual(said.value?.lines.map((line) => line.gap), [false, true]);
  resumed();
  context.mock.timers.tick(LINGER_MS);
  assert.equal(said.value, undefined);
});

test("a closed sitting is closed even where the feed goes on", () => {
  const standing = (stage: string, closed: boolean, whole = "open") =>
    standingOf({ stage: whole, hidden: false, sitting: "B1", sittings: { B1: { stage, closed } } } as unknown as SessionPart);
  assert.deepEqual(
    [standing("open", true), standing("open", false), standing("suspended", false), standing("closed", true), standing("closed", false, "closed")],
    ["closed", "open", "suspended", "none", "over"],
  );
});
