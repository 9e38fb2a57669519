import assert from "node:assert/strict";
import { test } from "node:test";
import { signal } from "@preact/signals";
import { galleryPage } from "../../delegate_ui/src/afar/gallery.ts";
import { type Facts, afarState, calledHint, offersJoining, unjoined } from "../../delegate_ui/src/afar/state.ts";
import { witnessCut, witnessSparing } from "../../delegate_ui/src/afar/witness.ts";
import type { Level } from "../../hub/client/media/thrift.ts";
import type { VoiceShape } from "../../hub/client/protocol.ts";

const SPEECH = { id: "7", person: "A1", kind: "discussion", started_at: 0, allowed: 420e6, attempt: 1, turns: 0 } as const;
const LISTENS: Facts = {
  role: "person", inside: true, admitted: true, moment: "open", speech: undefined, mayBeHeard: false, microphone: "closed",
  standing: { small: [], bold: ["tablet.not_asked"], gold: "discussion", keys: ["debate", "write"] },
  voice: undefined, spare: undefined, receiving: true, soundless: false, blocked: false, weak: false, next: undefined, ready: false, handsDue: false,
};
const verdict = (state: VoiceShape["state"]): Partial<Facts> => ({ voice: { state, since: 0 } });
const SPEAKS: Facts = { ...LISTENS, speech: { ...SPEECH, ends_at: 420e6 }, mayBeHeard: true, microphone: "open", ...verdict("heard") };
const NEXT: Facts = { ...LISTENS, role: "operator", next: "A1" };

/** State, the microphone's key, the gold key, the key beside it. */
const CASES: readonly (readonly [Facts, string])[] = [
  [LISTENS, "listening closed discussion debate"],
  [{ ...LISTENS, microphone: "missing" }, "listening missing debate"],
  [{ ...LISTENS, standing: { ...LISTENS.standing, keys: ["microphone_open", "write"] } }, "listening unmute discussion"],
  [{ ...LISTENS, weak: true }, "weak closed discussion debate"],
  [{ ...LISTENS, receiving: false }, "connecting closed discussion debate"],
  [{ ...LISTENS, blocked: true }, "blocked closed play"],
  [{ ...LISTENS, admitted: false, standing: { ...LISTENS.standing, gold: "check_in" } }, "waiting closed check_in"],
  [{ ...SPEAKS, admitted: false }, "waiting closed"],
  [{ ...SPEAKS, role: "watcher" }, "listening closed discussion debate"],
  [{ ...SPEAKS, role: "watcher", admitted: false }, "waiting closed"],
  [{ ...SPEAKS, moment: "break" }, "paused closed discussion debate"],
  [{ ...SPEAKS, microphone: "closed" }, "called unmute speak postpone"],
  [{ ...SPEAKS, microphone: "closed", speech: undefined }, "called unmute speak"],
  [SPEAKS, "heard mute finish"],
  [{ ...SPEAKS, role: "operator" }, "heard mute"],
  [{ ...SPEAKS, voice: undefined }, "starting mute finish"],
  [{ ...SPEAKS, microphone: "muted" }, "muted unmute unmute"],
  [{ ...SPEAKS, microphone: "silent", spare: "USB" }, "silent mute spare"],
  [{ ...SPEAKS, microphone: "missing" }, "silent missing devices"],
  [{ ...SPEAKS, ...verdict("microphone") }, "silent mute devices"],
  [{ ...SPEAKS, ...verdict("line") }, "line mute finish"],
  [{ ...SPEAKS, ...verdict("loudspeaker") }, "loudspeaker mute finish"],
  [{ ...SPEAKS, mayBeHeard: false }, "cut closed"],
  [NEXT, "next closed room_ready"],
  [{ ...NEXT, ready: true }, "ready closed not_ready"],
  [{ ...NEXT, handsDue: true }, "hands closed"],
  [{ ...NEXT, inside: false }, "outside closed join"],
];

for (const [facts, expected] of CASES) {
  test(`afar: ${expected}`, () => {
    const { is, tool, gold, key, told } = afarState(facts);
    assert.equal([is, tool, gold, told.gold, key, ...told.keys].filter(Boolean).join(" "), expected);
  });
}

test("the hall is said to hear only where hub and device agree", () => {
  for (const microphone of ["closed", "open", "muted", "silent", "missing", "left"] as const) {
    for (const state of ["called", "starting", "heard", "muted", "microphone", "line", "loudspeaker", "left"] as const) {
      assert.equal(afarState({ ...SPEAKS, microphone, ...verdict(state) }).is === "heard", microphone === "open" && state === "heard");
    }
  }
});

test("the clock is said to stand only once the hub has stopped it", () => {
  const silent: Facts = { ...SPEAKS, microphone: "silent" };
  assert.deepEqual(afarState(silent).told.small, [["tablet.afar.clock_runs"]]);
  const stopped = afarState({ ...silent, speech: SPEECH, ...verdict("microphone") });
  assert.deepEqual(stopped.told.small.map(([key]) => key), ["tablet.afar.since", "tablet.afar.clock_stands"]);
});

test("nobody is said to be listening while no sound arrives", () => {
  assert.deepEqual(afarState(LISTENS).told.bold, ["tablet.afar.is_listening"]);
  for (const weak of [false, true]) assert.deepEqual(afarState({ ...LISTENS, weak, soundless: true }).told.bold, ["tablet.afar.no_sound"]);
});

test("each of forty senders is on exactly one page", () => {
  const all = Array.from({ length: 40 }, (_, number) => `person/${number}`);
  for (const staying of [0, 1, 2, 3, 4]) {
    const pages = Array.from({ length: galleryPage(all, staying, 0).pages }, (_, page) => galleryPage(all, staying, page).faces);
    assert.deepEqual(pages.flat(), all);
    assert.ok(pages.every(({ length }) => length <= 5 && length + staying <= 6));
  }
  assert.deepEqual(galleryPage(all.slice(0, 5), 2, 9), { faces: ["person/4"], page: 1, pages: 2 });
  assert.deepEqual(galleryPage([], 2, 3), { faces: [], page: 0, pages: 1 });
});

test("a cut is dated only by a page that saw it, and goes with the speech", () => {
  const [facts, now] = [signal<Facts>({ ...SPEAKS, mayBeHeard: false }), signal(440e6)];
  const cut = witnessCut(facts, now);
  assert.equal(cut.peek(), undefined);
  facts.value = SPEAKS;
  facts.value = { ...SPEAKS, mayBeHeard: false };
  now.value = 450e6;
  facts.value = { ...SPEAKS, mayBeHeard: false, weak: true };
  assert.deepEqual(cut.value, { at: 440e3, spoken: 440e3, allowed: 420e3 });
  facts.value = LISTENS;
  assert.equal(cut.peek(), undefined);
});

test("each step of sparing keeps its time, and one's own choice is no weak line", () => {
  const [level, byHand, now] = [signal<Level>(1), signal(false), signal(5)];
  const steps = witnessSparing({ level, byHand }, now);
  now.value = 8;
  level.value = 2;
  assert.deepEqual(steps.value, [5, 8]);
  byHand.value = true;
  assert.deepEqual(steps.value, []);
});

test("at home the gold key leads into an open sitting, and asking to speak stays beside it", () => {
  const outside = { ...LISTENS, inside: false };
  const home = { atHome: true, asked: false };
  const told = unjoined(outside, home);
  assert.deepEqual([told?.bold, told?.gold, told?.keys], [["tablet.afar.is_outside"], undefined, ["discussion"]]);
  assert.equal(unjoined({ ...outside, moment: "planned" }, home), undefined);
  assert.equal(unjoined({ ...outside, standing: { ...LISTENS.standing, gold: "check_in" } }, home), undefined);
});

test("in a room, which may have its own sound, only who is to speak is led in", () => {
  const outside = { ...LISTENS, inside: false };
  const queued = { small: [], bold: LISTENS.standing.bold, keys: ["withdraw"] } as const;
  assert.equal(unjoined(outside, { atHome: false, asked: false }), undefined);
  assert.equal(unjoined({ ...outside, standing: queued }, { atHome: false, asked: true }), queued);
  assert.deepEqual(unjoined({ ...outside, speech: SPEECH }, { atHome: false, asked: false })?.bold, ["tablet.afar.is_outside"]);
});

test("only a clock that the hub has stopped is promised to start with the microphone", () => {
  assert.equal(calledHint({ ...SPEECH, left: 60e6, auto_paused: true }), "tablet.afar.called_hint");
  assert.equal(calledHint({ ...SPEECH, ends_at: 420e6 }), "tablet.afar.called_hint");
  assert.equal(calledHint({ ...SPEECH, left: 60e6 }), "tablet.afar.called_hint_held");
});

test("nobody is invited into a session that has closed", () => {
  assert.ok(offersJoining({ ...LISTENS, moment: "planned" }));
  assert.ok(!offersJoining({ ...LISTENS, moment: "session_closed" }));
  const over: Facts = { ...LISTENS, inside: false, moment: "session_closed", standing: { small: [], bold: ["tablet.sitting_closed"], keys: [] } };
  assert.equal(unjoined(over, { atHome: true, asked: true }), undefined);
});
