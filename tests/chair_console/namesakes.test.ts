// Two people of one name are two on every screen, and whoever types the name is asked which.
import assert from "node:assert/strict";
import { test } from "node:test";
import { meant, personsIn } from "../../chair_console/src/persons.ts";
import { given } from "../../hub/client/names.ts";
import type { Snapshot } from "../../hub/client/protocol.ts";
import { createStore } from "../../hub/client/store.ts";

const name = "Nguyễn Văn Hùng";
const store = createStore();
const told = { people: { A: { id: "A", name }, B: { id: "B", name } }, apart: { A: "Tổ 1", B: "Tổ 2" } };
store.takeSnapshot({ number: 1, parts: { people: told } } as unknown as Snapshot);
const people = store.parts.people.value;

test("every screen has them with what tells them apart, listed by their given name", () => {
  assert.equal(people?.people["B"]?.name, `${name} (Tổ 2)`);
  assert.equal(given(`${name} (Tổ 2)`), "Hùng");
});

test("a typed name that both have is nobody until one is chosen", () => {
  const typed = `Lê An\n${name}; Giám đốc`;
  assert.equal(personsIn(typed, people)[1]?.person, undefined);
  const chosen = meant(typed, people)[1]?.text ?? "";
  assert.deepEqual(personsIn(chosen, people)[1], { name: `${name} (Tổ 2)`, posts: "Giám đốc", person: "B" });
  assert.deepEqual(meant(chosen, people), []);
});

test("a name that is said to be somebody else's is settled, and the next one is asked for", () => {
  assert.deepEqual(meant(name, people, [name]), []);
  assert.equal(meant(`${name}\nNguyễn Văn Hưng`, people, [name])[0]?.typed, "Nguyễn Văn Hưng");
});

test("a name in small letters needs no marks, and one with other marks is asked about", () => {
  const listed = { people: { C: { id: "C", name: "Trần Quang Bách" } } } as unknown as typeof people;
  for (const typed of ["tran quang bach", "TRẦN  QUANG BÁCH", "Trần Quang Bách".normalize("NFD")]) {
    assert.deepEqual([personsIn(typed, listed), meant(typed, listed)], [[{ name: "Trần Quang Bách", posts: "", person: "C" }], []]);
  }
  for (const typed of ["Tran Quang Bach", "Trần Quang Bạch"]) {
    assert.equal(personsIn(typed, listed)[0]?.person, undefined);
    assert.deepEqual(meant(typed, listed), [{ typed, name: "Trần Quang Bách", text: "Trần Quang Bách" }]);
  }
  assert.equal(meant("nguyen van hung", people).length, 2);
});
