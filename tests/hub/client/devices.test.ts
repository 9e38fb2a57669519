import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { listDevices, remember, remembered } from "../../../hub/client/media/device-list.ts";
import { Devices, GOOD_NEWS_MS } from "../../../hub/client/media/devices.ts";
import { ANSWER_MS, RETRY_MS } from "../../../hub/client/media/input.ts";
import { Loudspeaker } from "../../../hub/client/media/loudspeaker.ts";
import { Machine } from "./machine.ts";

function laptop(t: TestContext) {
  const machine = new Machine(t);
  const [inner, headset] = [machine.plug("audioinput", "inner"), machine.plug("audioinput", "headset")];
  return { machine, inner, headset, front: machine.plug("videoinput", "front"), back: machine.plug("videoinput", "back") };
}

async function opened(machine: Machine): Promise<Devices> {
  const devices = new Devices();
  devices.want(true, true);
  await machine.pass(100);
  return devices;
}

const told = ({ notice: { value } }: Pick<Devices, "notice">) => [value?.lost?.device.label, value?.lost?.why, value?.now?.label];

test("a phone that opens one camera at a time changes it, and the microphone goes on", async (t) => {
  const { machine } = laptop(t);
  machine.oneCamera = true;
  const devices = await opened(machine);
  const voice = devices.stream.value?.getAudioTracks()[0];
  await devices.choose("camera", "back");
  assert.deepEqual(machine.lit(), ["back", "inner"]);
  assert.equal(voice?.readyState, "live");
  assert.equal(devices.notice.value, undefined);
});

test("a busy choice is named and not remembered, and the list shows what is sent", async (t) => {
  const { machine, back } = laptop(t);
  back.busy = true;
  const devices = await opened(machine);
  await devices.choose("camera", "back");
  assert.deepEqual(told(devices), ["back", "busy", "front"]);
  assert.equal(devices.camera.current.value?.id, "front");
  assert.equal(remembered("camera"), undefined);
});

test("a busy first device is named, and the next is used", async (t) => {
  const { machine, front } = laptop(t);
  front.busy = true;
  assert.deepEqual(told(await opened(machine)), ["front", "busy", "back"]);
});

test("busy cameras leave the microphone alone, and come back when they are free", async (t) => {
  const { machine, front, back } = laptop(t);
  front.busy = back.busy = true;
  const devices = await opened(machine);
  assert.deepEqual([devices.camera.trouble.value, machine.lit()], ["busy", ["inner"]]);
  front.busy = false;
  await machine.pass(RETRY_MS);
  assert.deepEqual([devices.camera.trouble.value, machine.lit()], [undefined, ["front", "inner"]]);
});

for (const [answer, trouble] of [["denied", "refused"], ["system", "forbidden"], ["prompt", "unanswered"]] as const) {
  test(`a microphone that is ${trouble} leaves the camera alone, and the remembered one opens once it is allowed`, async (t) => {
    const { machine } = laptop(t);
    remember("microphone", { id: "of-another-day", label: "headset" });
    machine.answer("audioinput", answer);
    const devices = await opened(machine);
    await machine.pass(ANSWER_MS);
    assert.deepEqual([devices.microphone.trouble.value, machine.lit()], [trouble, ["front"]]);
    machine.answer("audioinput", "granted");
    await machine.pass();
    assert.deepEqual([devices.microphone.trouble.value, machine.lit()], [undefined, ["front", "headset"]]);
  });
}

test("what is allowed, freed or plugged in after the release stays off", async (t) => {
  const { machine, inner, headset } = laptop(t);
  machine.answer("videoinput", "prompt");
  inner.busy = headset.busy = true;
  (await opened(machine)).want(false, false);
  machine.answer("videoinput", "granted");
  machine.plug("audioinput", "new");
  await machine.pass(RETRY_MS);
  assert.deepEqual(machine.lit(), []);
});

test("a remembered device that is gone is replaced, taken again when it comes, and replaced when it goes", async (t) => {
  const { machine } = laptop(t);
  remember("camera", { id: "usb", label: "usb" });
  const devices = await opened(machine);
  assert.deepEqual(told(devices), ["usb", "absent", "front"]);
  machine.plug("videoinput", "usb", { deviceId: "in-another-socket" });
  await machine.pass();
  assert.deepEqual(machine.lit(), ["inner", "usb"]);
  machine.unplug("usb");
  await machine.pass();
  assert.deepEqual(told(devices), ["usb", "unplugged", "front"]);
});

for (const [sound, used] of [["person", "usb"], ["mixer", "inner"]] as const) {
  test(`when the system turns to a new microphone, a ${sound} is heard through ${used}`, async (t) => {
    const { machine } = laptop(t);
    (await opened(machine)).hear(sound);
    await machine.pass();
    machine.devices.push({ kind: "audioinput", deviceId: "default", label: "Default - usb", groupId: "usb", busy: false, peak: 0 });
    machine.plug("audioinput", "usb");
    await machine.pass();
    assert.deepEqual(machine.lit(), ["front", used]);
    assert.deepEqual((await listDevices("microphone")).map(({ id }) => id), ["usb", "inner", "headset"]);
  });
}

test("a device that was unplugged in a break is missed after it", async (t) => {
  const { machine } = laptop(t);
  const devices = await opened(machine);
  devices.want(false, false);
  machine.unplug("inner");
  devices.want(true, true);
  await machine.pass();
  assert.deepEqual(told(devices), ["inner", "absent", "headset"]);
});

test("of quick choices the last holds, and no other device stays on", async (t) => {
  const { machine } = laptop(t);
  const devices = await opened(machine);
  await Promise.all(["back", "front", "back", "unknown"].map((id) => devices.choose("camera", id)));
  assert.deepEqual([machine.lit(), remembered("camera")?.id], [["back", "inner"], "back"]);
});

test("a page without a certificate is told so", async (t) => {
  const { machine } = laptop(t);
  Object.assign(navigator, { mediaDevices: undefined });
  assert.equal((await opened(machine)).microphone.trouble.value, "insecure");
});

test("a pause is no fault, a dead signal is one within three seconds", async (t) => {
  const { machine, inner } = laptop(t);
  const { meter } = await opened(machine);
  for (const [peak, ms, silent] of [[0.000_05, 20_000, false], [0, 2_500, true], [0.000_05, 100, false]] as const) {
    inner.peak = peak;
    await machine.pass(ms);
    assert.equal(meter.silent.value, silent);
  }
});

test("an empty socket's hiss is silence, and a suspended AudioContext is none", async (t) => {
  const { machine, inner } = laptop(t);
  inner.peak = 0.000_05;
  machine.audio = "suspended";
  const { meter } = await opened(machine);
  await machine.pass(10_000);
  assert.equal(meter.silent.value, false);
  machine.audio = "running";
  await machine.pass(2_500);
  assert.equal(meter.silent.value, true);
});

test("a pause right after a reload is no fault in a microphone that has been heard", async (t) => {
  const { machine, inner } = laptop(t);
  (await opened(machine)).want(false, false);
  inner.peak = 0.000_05;
  const { meter } = await opened(machine);
  await machine.pass(10_000);
  assert.equal(meter.silent.value, false);
});

test("a phone opens no second microphone to compare", async (t) => {
  const { machine } = laptop(t);
  machine.userAgent = "iPhone";
  (await opened(machine)).spares.compare();
  await machine.pass(100);
  assert.deepEqual(machine.lit(), ["front", "inner"]);
});

test("a loudspeaker that does not open gives way to the system's", async (t) => {
  const machine = new Machine(t);
  for (const label of ["inner", "television"]) machine.plug("audiooutput", label);
  const loudspeaker = new Loudspeaker();
  loudspeaker.route({ setSinkId: (id: string) => (id ? Promise.reject(new Error()) : Promise.resolve()) } as HTMLMediaElement);
  await machine.pass();
  loudspeaker.choose("television");
  await machine.pass();
  assert.deepEqual(told(loudspeaker), ["television", "busy", "inner"]);
});

test("a wall follows the loudspeaker that another page of its machine chooses", async (t) => {
  const machine = new Machine(t);
  for (const label of ["inner", "mixer"]) machine.plug("audiooutput", label);
  const [desk, wall, sinks] = [new Loudspeaker(), new Loudspeaker(), [] as string[]];
  wall.route({ setSinkId: async (id: string) => { sinks.push(id); } } as HTMLMediaElement);
  await machine.pass();
  desk.choose("mixer");
  machine.dispatchEvent(new Event("storage"));
  await machine.pass();
  assert.deepEqual(sinks, ["mixer"]);
});

test("that a device was found goes by itself, that one was lost stays", async (t) => {
  const machine = new Machine(t);
  const devices = await opened(machine);
  machine.plug("audioinput", "headset");
  await machine.pass(RETRY_MS + 1_000);
  assert.deepEqual(told(devices), [undefined, undefined, "headset"]);
  await machine.pass(GOOD_NEWS_MS);
  assert.equal(devices.notice.value, undefined);
  machine.unplug("headset");
  await machine.pass(2 * GOOD_NEWS_MS);
  assert.deepEqual(told(devices), ["headset", "unplugged", undefined]);
});
