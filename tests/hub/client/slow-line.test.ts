// The connection and its waits on a slow line, with a scripted socket and clock.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { setImmediate as settled } from "node:timers/promises";
import { deflateRawSync } from "node:zlib";
import { signal } from "@preact/signals";
import { Connection, isReady } from "../../../hub/client/connection.ts";
import { encodeFrame } from "../../../hub/client/frames.ts";
import { ballotHeldUp } from "../../../hub/client/media/sparing.ts";
import { fetchPatiently, noteTrip, patience } from "../../../hub/client/patience.ts";
import { keepAwake } from "../../../hub/client/wake.ts";
import { stubGlobals } from "./globals.ts";

/** Returns what lets time pass. */
function scriptedTime(t: TestContext): (ms: number) => Promise<void> {
  t.mock.timers.enable({ apis: ["setTimeout", "setInterval", "Date"] });
  t.mock.method(performance, "now", () => Date.now());
  t.after(() => {
    while (patience(0) > 0) noteTrip(0);
  });
  return async (ms) => {
    for (let passed = 0; passed < ms; passed += 100) {
      t.mock.timers.tick(100);
      await settled();
    }
  };
}

function connected(t: TestContext, probeMs = 0) {
  const sockets: Socket[] = [];
  class Socket {
    static readonly CONNECTING = 0;
    static readonly OPEN = 1;
    sent: { sent: number }[] = [];
    onopen: (() => void) | null = null;
    onmessage: ((message: { data: unknown }) => void) | null = null;
    onclose: ((event: { code: number }) => void) | null = null;
    readyState = 0;
    closed = false;
    url: string;
    constructor(url: string) {
      this.url = url;
      sockets.push(this);
    }
    send(text: string) {
      this.sent.push(JSON.parse(text));
    }
    close() {
      this.closed = true;
    }
  }
  const probes: RequestInit["signal"][] = [];
  const nothing = () => undefined;
  stubGlobals(t, {
    WebSocket: Socket,
    document: new EventTarget(),
    addEventListener: nothing,
    removeEventListener: nothing,
    fetch: (_: string, { signal }: RequestInit) =>
      new Promise((resolve, reject) => {
        probes.push(signal);
        setTimeout(() => resolve(new Response("")), probeMs);
        signal?.addEventListener("abort", reject);
      }),
  });
  const frames: unknown[] = [];
  const connection = new Connection({
    url: "/live?screen=tablet",
    have: () => (sockets.length > 0 ? "abc.def" : ""),
    healthUrl: "",
    hubNow: () => 0,
    lost: nothing,
    heard: (frame) => frames.push(frame),
  });
  return { connection, sockets, frames, probes };
}

test("a snapshot that keeps coming is waited for, however long it takes", async (t) => {
  const pass = scriptedTime(t);
  const { connection, sockets, frames } = connected(t);
  const snapshot = { say: "snapshot", number: 3, parts: { session: { name: "Kỳ họp" } } };
  for (const byte of deflateRawSync(JSON.stringify(snapshot))) {
    await pass(3000);
    sockets[0]?.onmessage?.({ data: Uint8Array.of(byte).buffer });
  }
  sockets[0]?.onmessage?.({ data: new ArrayBuffer(0) });
  connection.stop();
  assert.deepEqual([sockets.length, frames], [1, [snapshot]]);
});

test("an attempt that stalls is given up, and the next is given longer", async (t) => {
  const pass = scriptedTime(t);
  const { connection, sockets } = connected(t);
  await pass(13_000);
  assert.deepEqual(
    sockets.map(({ closed }) => closed),
    [true, false],
  );
  connection.stop();
});

test("a socket that is only slow to open is kept", async (t) => {
  const pass = scriptedTime(t);
  const { connection, sockets, probes } = connected(t, 9000);
  await pass(9000);
  sockets[0]?.onopen?.();
  await pass(6000);
  assert.deepEqual(
    sockets.map(({ closed }) => closed),
    [false],
  );
  assert.deepEqual(
    probes.map((probe) => probe?.aborted),
    [true, true, true],
  );
  connection.stop();
});

test("a handshake that began with the last repeated SYN gets its second", async (t) => {
  const pass = scriptedTime(t);
  const { connection, sockets } = connected(t);
  noteTrip(100);
  connection.opened();
  while (sockets.length < 2) await pass(100);
  await pass(4800);
  assert.equal(sockets.length, 2);
  await pass(300);
  assert.equal(sockets.length, 3);
  connection.stop();
});

test("one pong that was held up does not delay the return from the next outage", async (t) => {
  const pass = scriptedTime(t);
  const { connection, sockets } = connected(t);
  const [socket] = sockets;
  assert.ok(socket);
  socket.readyState = 1;
  connection.opened();
  const answer = (sent: number) => socket.onmessage?.({ data: JSON.stringify({ say: "pong", sent, now: 0 }) });
  answer(performance.now() - 7000);
  for (const { sent } of socket.sent) {
    await pass(100);
    answer(sent);
  }
  assert.equal(socket.sent.length, 6);
  await pass(6500);
  assert.equal(sockets.length, 2);
  connection.stop();
});

for (const [name, openMs, code, atOnce] of [
  ["a lost link is opened again at once, with what the screen holds", 3000, 1006, true],
  ["a hub that drops a new link is not asked again at once", 100, 1006, false],
  ["a hub that stops is not asked again at once", 3000, 1012, false],
  ["a screen that is signed out stays away", 3000, 4401, false],
] as const) {
  test(name, async (t) => {
    const pass = scriptedTime(t);
    const { connection, sockets, probes } = connected(t);
    connection.opened();
    await pass(openMs);
    sockets[0]?.onclose?.({ code });
    await pass(100);
    connection.stop();
    const again = atOnce ? ["/live?screen=tablet&have=abc.def"] : [];
    assert.deepEqual([sockets.map(({ url }) => url), probes], [["/live?screen=tablet", ...again], []]);
  });
}

for (const [name, delays, within] of [
  ["slow", [9000], 9200],
  ["lost", [1e6, 100], 2800],
] as const) {
  test(`the hub is found although the first probe is ${name}`, async (t) => {
    const pass = scriptedTime(t);
    let count = 0;
    const fetch = (_: string, { signal }: RequestInit) =>
      new Promise((resolve, reject) => {
        setTimeout(() => resolve(new Response("")), delays[count++] ?? 9000);
        signal?.addEventListener("abort", reject);
      });
    stubGlobals(t, { fetch });
    const ready = isReady("");
    await pass(within);
    assert.equal(await Promise.race([ready, "waiting"]), true);
  });
}

test("a download ends when it stalls, and not while it trickles", async (t) => {
  const pass = scriptedTime(t);
  let body: ReadableStreamDefaultController | undefined;
  const fetch = async (_: string, { signal }: RequestInit) => {
    signal?.addEventListener("abort", () => body?.error(new Error("stalled")));
    return new Response(new ReadableStream({ start: (controller) => void (body = controller) }));
  };
  stubGlobals(t, { fetch });
  const trickling = fetchPatiently("");
  for (const letter of "trang") {
    await pass(15_000);
    body?.enqueue(Buffer.from(letter));
  }
  body?.close();
  assert.equal(await (await trickling).text(), "trang");
  await Promise.all([assert.rejects(fetchPatiently(""), /stalled/u), pass(20_100)]);
});

test("a secret ballot has the same length whatever its choice", () => {
  const choices = ["for", "against", "abstain"] as const;
  const texts = choices.map((choice) =>
    encodeFrame({ say: "ask", id: "1", command: { do: "DropSecretBallot", vote: "7", choice } }),
  );
  assert.equal(new Set(texts.map(({ length }) => length)).size, 1);
  assert.deepEqual(
    texts.map((text) => JSON.parse(text).command.choice),
    choices,
  );
});

test("video rests from when a ballot is overdue until it is recorded", () => {
  const ballot = signal({ phase: "not_chosen" });
  const parts = { vote: signal({ stage: "open" }), own: signal({ entitled: true }) };
  const heldUp = ballotHeldUp({ parts, ballot, link: signal({ level: "live" }) } as never);
  const seen = ["sending", "not_recorded", "sending", "recorded", "not_recorded", "changed"].map((phase) => {
    ballot.value = { phase };
    return heldUp.value;
  });
  assert.deepEqual(seen, [false, true, true, false, true, false]);
});

test("a wake lock that was refused is asked for at each touch until it is held", async (t) => {
  const document = Object.assign(new EventTarget(), { visibilityState: "visible" });
  let asked = 0;
  const request = async () => (++asked < 3 ? Promise.reject(new Error("no touch")) : { released: false });
  stubGlobals(t, { document, navigator: { wakeLock: { request } } });
  keepAwake();
  for (let touch = 0; touch < 5; touch++) {
    await settled();
    document.dispatchEvent(new Event("pointerup"));
  }
  assert.equal(asked, 3);
});
