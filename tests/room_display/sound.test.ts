/** What the wall says of its sound, to whom and when; and whose turn it is in the gallery. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Playback, Stage } from "../../hub/client/protocol.ts";
import type { Picture } from "../../hub/client/scenes/picture.ts";
import { mayReload } from "../../room_display/src/display.ts";
import { Trace } from "../../room_display/src/ear.ts";
import { turned } from "../../room_display/src/places.ts";
import { Reporter, warning } from "../../room_display/src/sound.ts";
import { PICTURE, VOTE } from "../hub/client/scenes/hall.ts";

const at = (stage: Stage): Picture => ({
  ...PICTURE,
  scene: undefined,
  session: { ...PICTURE.session!, sitting: "s", sittings: { s: { id: "s", title: "", starts: "", ends: "", closed: false, stage } } },
});

test("a change is said once, at most twice a second, and again to a new socket", () => {
  const said: string[] = [];
  const reporter = new Reporter(({ state }) => said.push(state));
  const report = (state: Playback["state"], now: number) => reporter.report({ say: "playback", state }, now);
  report("blocked", 0);
  report("unconnected", 499);
  report("plays", 500);
  report("plays", 5_000);
  assert.deepEqual(said, ["blocked", "plays"]);
  reporter.forget();
  report("plays", 5_250);
  assert.equal(said.length, 3);
});

test("a voice sounds through a breath, and is never credited with the voice before it", () => {
  const trace = new Trace();
  const looks = [["a", true, 0], ["a", true, 500], ["a", false, 1_500], ["a", false, 2_000], ["a", true, 2_250], ["b", true, 2_500]] as const;
  assert.deepEqual(looks.map(([key, loud, now]) => trace.sounds(key, loud, now)), [false, true, true, false, true, false]);
});

test("the page comes by itself only outside a sitting, and never over a vote", () => {
  const stages = ["planned", "open", "suspended", "closed"] as const;
  assert.deepEqual(stages.map((stage) => warning(at(stage), { silent: true, asked: false })), ["page", "none", "none", "page"]);
  assert.equal(warning(at("planned"), { silent: false, asked: false }), "none");
  assert.equal(warning(at("open"), { silent: false, asked: true }), "page");
  assert.equal(warning({ ...at("open"), scene: { ...PICTURE.scene!, kind: "vote", vote: VOTE } }, { silent: true, asked: true }), "none");
});

test("a wall that plays is upgraded after the sitting", () => {
  assert.deepEqual([mayReload(at("open"), true), mayReload(at("closed"), true), mayReload(at("open"), false)], [false, true, true]);
});

test("tiles turn only when there are too many, and whoever speaks stays", () => {
  assert.equal(turned([..."abc"], ["c"], 6, 7).join(""), "abc");
  assert.deepEqual([0, 1, 2].map((turn) => turned([..."abcdefgh"], ["g"], 6, turn).join("")), ["gabcde", "gfhabc", "gdefha"]);
  assert.equal(turned([..."abc"], [..."abc"], 2, 1).join(""), "ab");
});
