// Somebody who is marked present at the desk attends in their own room.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Facts } from "../../chair_console/src/facts.ts";
import { arrivalKind } from "../../chair_console/src/person-acts.ts";

const rooms = { hall: { kind: "hall" }, far: { kind: "remote" } };
const people = { A: { room: "hall" }, B: { room: "far" }, C: { room: "far", represents: "A" } };

function kinds(host?: object): string[] {
  const f = { session: { rooms, host }, people: { people }, screens: {} } as unknown as Facts;
  return Object.keys(people).map((id) => arrivalKind(f, id));
}

test("a remote room's delegate is online there, even without a tablet", () => {
  assert.deepEqual(kinds(), ["present", "online", "behalf"]);
});

test("a body's remote member without a device has come in person", () => {
  assert.deepEqual(kinds({}), ["present", "present", "behalf"]);
});
