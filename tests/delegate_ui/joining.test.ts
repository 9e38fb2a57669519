import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { batch, signal } from "@preact/signals";
import { type Way, createJoining } from "../../delegate_ui/src/joining.ts";
import type { Live } from "../../hub/client/live.ts";
import { createMediaWire } from "../../hub/client/media/wire.ts";
import type { FromScreen } from "../../hub/client/protocol.ts";
import { Machine } from "../hub/client/machine.ts";

/** Offers, and never gets further. */
class Connection extends EventTarget {
  connectionState = "new";
  addTransceiver = () => ({ sender: { async replaceTrack() {}, getParameters: () => ({}) } });
  getTransceivers = () => [];
  async createOffer() {}
  async setLocalDescription() {}
  async getStats() {}
  close() {}
}

const session = (stage: string) => ({ stage: "open", hidden: false, sitting: "B1", sittings: { B1: { stage } } });
const floor = (open: string[], speech?: string, asking: string[] = []) => ({ microphones: { open, asking }, speech: speech && { id: speech, person: open[0] ?? "me" } });
const ME = { person: "me", room: "commune", roles: ["delegate"], admitted: true };
type Parts = Partial<Record<"session" | "own" | "floor" | "attendance", unknown>>;

/** A page is loaded, and then gets its first snapshot. */
async function page(machine: Machine, first: Parts = {}) {
  const said: FromScreen[] = [];
  const parts = { session: signal<unknown>(), own: signal<unknown>(), floor: signal<unknown>(), attendance: signal<unknown>() };
  const live = { parts: { ...parts, vote: signal() }, ballot: signal({}), link: signal({}), media: createMediaWire((frame) => said.push(frame) > 0) };
  const joining = createJoining(live as unknown as Live);
  const hub = (changes: Parts) => {
    batch(() => { for (const [name, value] of Object.entries(changes)) parts[name as keyof Parts].value = value; });
    return machine.pass(100);
  };
  await hub({ session: session("open"), own: ME, floor: floor([]), attendance: { people: { near: { room: "commune" } } }, ...first });
  const captures = () => said.filter((frame) => frame.say === "capture");
  /** What the hub was told last, and whether the voice leaves the machine. */
  const stands = (microphone: string, enabled?: boolean) =>
    assert.deepEqual([captures().at(-1)?.microphone, joining.devices.stream.value?.getAudioTracks()[0]?.enabled], [microphone, enabled]);
  return { joining, live, said, hub, captures, stands };
}

async function inside(t: TestContext, way: Way = "picture", first: Parts = {}) {
  const machine = new Machine(t, { RTCPeerConnection: Connection });
  const microphone = machine.plug("audioinput", "microphone");
  machine.plug("videoinput", "camera");
  const made = await page(machine, first);
  made.joining.enter(way);
  await machine.pass(100);
  return { machine, microphone, ...made };
}

async function speaking(t: TestContext, way?: Way) {
  const made = await inside(t, way, { floor: floor(["me"], "s1") });
  made.joining.speak();
  await made.machine.pass(100);
  made.stands("open", true);
  return made;
}

test("the chair's call opens no microphone at home, even after an early press", async (t) => {
  const { joining, hub, stands } = await inside(t);
  await hub({ floor: floor(["me"]) });
  stands("closed", false);
  await hub({ floor: floor([]) });
  joining.speak();
  await hub({ floor: floor(["me"], "s1") });
  stands("closed", false);
});

const ENDS: Record<string, Parts> = {
  "a cut": { floor: floor([], "s1") }, "the floor's end": { floor: floor([]) },
  "another speech": { floor: floor(["me"], "s2") }, "being sent out": { own: { ...ME, admitted: false } },
};
for (const [end, parts] of Object.entries(ENDS)) {
  test(`${end} closes the microphone, and taking that back does not open it`, async (t) => {
    const { hub, stands } = await speaking(t);
    await hub(parts);
    stands("closed", false);
    await hub({ own: ME, floor: floor(["me"], "s1") });
    stands("closed", false);
  });
}

test("asking for one's own microphone counts as opening it, however late the chair agrees", async (t) => {
  const { machine, joining, hub, stands } = await inside(t);
  joining.speak();
  await hub({ floor: floor(["me"]) });
  stands("open", true);
  await hub({ floor: floor([], undefined, ["me"]) });
  await machine.pass(20_000);
  stands("closed", false);
  await hub({ floor: floor(["me"]) });
  stands("open", true);
});

test("muted, the level goes on and a replacement is muted too", async (t) => {
  const { machine, joining, stands } = await speaking(t);
  joining.mute();
  machine.plug("audioinput", "other");
  machine.unplug("microphone");
  await machine.pass(3_000);
  stands("muted", false);
  assert.ok(joining.devices.level.value > 0.5);
});

test("a reload goes on as it was in the same speech, and in no other", async (t) => {
  const { machine } = await speaking(t);
  const again = await page(machine, { floor: floor(["me"], "s1") });
  assert.deepEqual(again.captures().map((one) => one.microphone), ["open"]);
  again.stands("open", true);
  again.joining.mute();
  (await page(machine, { floor: floor(["me"], "s1") })).stands("muted", false);
  (await page(machine, { floor: floor(["me"], "s2") })).stands("closed", false);
});

test("a silent microphone is reported with a spare, which is let go when the sound is back", async (t) => {
  const { machine, microphone, joining, stands } = await speaking(t, "sound");
  machine.plug("audioinput", "dead", { peak: 0 });
  machine.plug("audioinput", "spare");
  microphone.peak = 0;
  await machine.pass(2_500);
  stands("silent", true);
  assert.equal(joining.devices.spare.value?.label, "spare");
  microphone.peak = 0.2;
  await machine.pass(100);
  stands("open", true);
  assert.deepEqual(machine.lit(), ["microphone"]);
});

test("a room opens with the call of one of its people, which uses up its readiness", async (t) => {
  const { joining, hub, stands, captures } = await inside(t, "picture", { own: { ...ME, roles: ["room_operator"] } });
  joining.ready.value = true;
  await hub({ floor: floor(["elsewhere"], "s1") });
  stands("closed", false);
  assert.equal(captures().at(-1)?.ready, true);
  await hub({ floor: floor(["near"], "s2") });
  stands("open", true);
  assert.equal(captures().at(-1)?.ready, false);
});

const RESTS: Record<string, Parts> = { "a break": { session: session("suspended") }, "a closed sitting": { session: { hidden: true, sittings: {} }, own: { ...ME, admitted: undefined } } };
for (const [rest, parts] of Object.entries(RESTS)) {
  test(`${rest} releases the devices; they come back with the microphone closed`, async (t) => {
    const { machine, hub, stands } = await speaking(t);
    await hub(parts);
    assert.deepEqual(machine.lit(), []);
    await machine.pass(5_000);
    await hub({ session: session("open") });
    await hub({ own: ME });
    assert.deepEqual(machine.lit(), ["camera", "microphone"]);
    stands("closed", false);
  });
}

test("the sitting's end leaves the room", async (t) => {
  const { machine, hub, stands } = await speaking(t);
  await hub({ session: session("closed") });
  stands("left");
  await hub({ session: session("open") });
  assert.deepEqual(machine.lit(), []);
});

test("a page that wakes in the next sitting turns nothing on", async (t) => {
  const { machine } = await inside(t);
  const next = { ...session("open"), sitting: "B2", sittings: { B1: { stage: "closed" }, B2: { stage: "open" } } };
  const { joining, said } = await page(machine, { session: next });
  assert.deepEqual([joining.inside.value, joining.devices.stream.value, said], [false, undefined, []]);
});

test("whoever is moved to the hall lets go at once, and leaves", async (t) => {
  const { machine, hub, joining } = await inside(t);
  await hub({ own: { ...ME, admitted: undefined } });
  assert.deepEqual(machine.lit(), []);
  await machine.pass(2_000);
  assert.equal(joining.inside.value, false);
});

test("being signed out releases the devices", async (t) => {
  const { machine, live } = await inside(t);
  live.link.value = { ended: "revoked" };
  assert.deepEqual(machine.lit(), []);
});

test("an unanswered question does not bar the way back in", async (t) => {
  const { machine } = await inside(t);
  machine.answer("audioinput", "prompt");
  machine.answer("videoinput", "prompt");
  const { said } = await page(machine);
  assert.deepEqual(said.map((frame) => frame.say).sort(), ["capture", "subscribe"]);
});

test("a listener opens no device, and says so again to a hub that comes back", async (t) => {
  const { machine, live, captures } = await inside(t, "listen");
  live.media.opened();
  assert.deepEqual([machine.tracks, captures().map((one) => one.microphone)], [[], ["closed", "closed"]]);
});

test("a listener who is called may speak, unseen", async (t) => {
  assert.deepEqual((await speaking(t, "listen")).machine.lit(), ["microphone"]);
});

test("a watcher only receives", async (t) => {
  const machine = new Machine(t, { RTCPeerConnection: Connection });
  machine.plug("audioinput", "microphone");
  const { joining, said } = await page(machine, { own: { ...ME, admitted: undefined, watches: true } });
  joining.watch();
  await machine.pass(100);
  joining.leave();
  assert.deepEqual([machine.tracks, said.map((frame) => frame.say)], [[], ["subscribe", "hang_up"]]);
});

test("a device that another has replaced lets go, and does not end the other's speech", async (t) => {
  const { machine, joining, live, said, captures } = await speaking(t);
  const tab = said.find((frame) => frame.say === "publish")?.tab ?? "";
  const before = captures().length;
  live.media.heard({ say: "parted", tab, direction: "sends", why: "replaced" });
  assert.deepEqual(machine.lit(), []);
  joining.leave();
  assert.equal(captures().length, before);
});
