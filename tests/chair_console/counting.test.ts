// Who may enter a count at this desk without showing a card.
import assert from "node:assert/strict";
import { test } from "node:test";
import { withoutCard } from "../../chair_console/src/counting.ts";
import type { Role } from "../../hub/client/protocol.ts";
import { moment, session, vote } from "./moments.ts";

function offered(demonstration: boolean, role: Role, by: readonly string[] = []): readonly string[] {
  const count = { figures: [], counters: ["A2", "A3", "A4", "A1"], by, at: [], differing: [] };
  return withoutCard(moment({ session: session("open", { demonstration }) }, [role]), vote("open", { form: "paper", count }));
}

test("a clerk is offered their own name until they have entered, in a demonstration too", () => {
  assert.deepEqual(offered(false, "clerk"), ["A1"]);
  assert.deepEqual(offered(true, "clerk"), ["A1", "A2", "A3"]);
  assert.deepEqual(offered(true, "clerk", ["A1"]), ["A2", "A3"]);
});

test("the chair's desk offers only a demonstration's samples", () => {
  assert.deepEqual(offered(false, "presiding"), []);
  assert.deepEqual(offered(true, "presiding"), ["A2", "A3"]);
});
