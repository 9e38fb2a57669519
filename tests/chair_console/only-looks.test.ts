// A desk that only looks says why, and what helps.
import assert from "node:assert/strict";
import { test } from "node:test";
import { remedyFor } from "../../chair_console/src/only-looks.ts";
import { moment, session } from "./moments.ts";

test("whoever is not on the session's list is told under which id to be added", () => {
  assert.deepEqual(remedyFor(moment({ own: undefined }, []), "thu"), ["desk.only_looks_add", { person: "thu" }]);
  assert.deepEqual(remedyFor(moment({}, ["invitee"]), "A1"), ["desk.only_looks_tick", { name: "Lý Minh Đạt" }]);
});

test("nothing is said to whoever has a duty, or once the session is closed", () => {
  assert.equal(remedyFor(moment({}, ["technician"]), "A1"), undefined);
  assert.equal(remedyFor(moment({ own: undefined, session: session("closed", { stage: "closed" }) }, []), "thu"), undefined);
});
