/** Screens with the real decoder and store, for `test_resuming.py`. Each line of input is `[screen, order, data]`. */

import assert from "node:assert/strict";
import { createInterface } from "node:readline";
import { createDecoder } from "../../../hub/client/frames.ts";
import { PART_NAMES } from "../../../hub/client/protocol.ts";
import { type Store, createStore } from "../../../hub/client/store.ts";

const stores = new Map<string, Store>();
const decode = createDecoder();

function hear(store: Store, message: string | ArrayBuffer): void {
  const frame = decode(message);
  if (frame?.say === "snapshot") store.takeSnapshot(frame);
  if (frame?.say === "patch") assert.equal(store.takePatch(frame), "apply");
}

function shown(store: Store): object {
  return Object.fromEntries(PART_NAMES.map((name) => [name, [store.numberOf(name), store.parts[name].value]]));
}

for await (const line of createInterface({ input: process.stdin })) {
  const [screen, order, data] = JSON.parse(line) as [string, string, string];
  const store = stores.get(screen) ?? createStore();
  stores.set(screen, store);
  if (order === "text") hear(store, data);
  else if (order === "binary") hear(store, Uint8Array.from(Buffer.from(data, "hex")).buffer);
  else console.log(JSON.stringify(order === "digests" ? store.digests() : shown(store)));
}
