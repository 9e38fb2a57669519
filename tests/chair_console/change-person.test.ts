// "Đổi người" is found by its other names, and is on the gold key while the chair has no desk.
import assert from "node:assert/strict";
import { test } from "node:test";
import { CHANGE_PERSON } from "../../chair_console/src/change-person.ts";
import type { Facts } from "../../chair_console/src/facts.ts";
import { nextAct } from "../../chair_console/src/next-act.ts";
import { actsFound, otherActs } from "../../chair_console/src/other-acts.ts";
import type { Role } from "../../hub/client/protocol.ts";
import { moment, session } from "./moments.ts";

/** A1 has handed over to A2. */
function afterHandOver(atDesks: readonly string[], role: Role = "presidium"): Facts {
  const rooms = { hall: { id: "hall", name: "Hội trường", kind: "hall", presiding: "A2" } };
  const screens = Object.fromEntries(
    atDesks.map((person) => [person, { person, kind: "desk", link: "live", since: 0 }]),
  );
  return moment({ session: session("open", { rooms }), screens }, [role]);
}

test("gold asks for the card of a chair who has no desk", () => {
  assert.equal(nextAct(afterHandOver(["A1"]))?.does, CHANGE_PERSON);
});

test("it stays locked if the chair has a desk, if that is not known, and for a secretary", () => {
  const facts = [afterHandOver(["A1", "A2"]), afterHandOver([]), afterHandOver(["A1"], "secretary")];
  assert.deepEqual(
    facts.map((f) => nextAct(f)?.mode),
    ["locked", "locked", "locked"],
  );
});

test("signing out, handing over and taking over all find it", () => {
  for (const typed of ["dang xuat", "doi nguoi", "ban giao", "nhan quyen", "chuyen quyen chu toa"]) {
    assert.equal(
      actsFound(
        otherActs(moment(), "item").flatMap(({ acts }) => acts),
        typed,
      )[0]?.id,
      "presiding",
      typed,
    );
  }
});
