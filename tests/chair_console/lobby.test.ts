import assert from "node:assert/strict";
import { test } from "node:test";
import type { Afar } from "../../chair_console/src/afar.ts";
import { MOST_AT_ONCE, admitting, inLine, slotted } from "../../chair_console/src/lobby.ts";

const person = (id: string, waits = true): Afar => ({ key: `person/${id}`, kind: "person", id, waits }) as Afar;

test("those who wait stand in the order of their coming", () => {
  const line = inLine([person("new"), person("b"), person("in", false), person("a")], { "person/a": { since: 1 }, "person/b": { since: 2 } });
  assert.deepEqual(line.map(({ id }) => id), ["a", "b", "new"]);
});

test("no more are let in at once than the hub takes", () => {
  assert.equal(admitting(Array.from({ length: 300 }, (_, id) => person(String(id)))).people?.length, MOST_AT_ONCE);
});

test("a face keeps its slot while others come and go", () => {
  assert.deepEqual(slotted([], ["a", "b", "c"], 2), ["a", "b"]);
  assert.deepEqual(slotted(["a", "b"], ["b", "c"], 2), ["c", "b"]);
  assert.deepEqual(slotted(["a", "b"], ["b"], 2), ["a", "b"]);
});
