// Which page of the manual the desk opens.
import assert from "node:assert/strict";
import { test } from "node:test";
import { pageFor } from "../../chair_console/src/manual-page.ts";
import { agenda, item, moment } from "./moments.ts";

const ROLES = ["presiding", "clerk", "technician"] as const;

test("during questioning those who run it get its page, otherwise everybody their own", () => {
  const questioning = agenda([item("1", { kind: "questioning", stage: "under_way" })], { under_way: "1" });
  assert.deepEqual(ROLES.map((role) => pageFor(moment({ agenda: questioning }, [role]))), ["questioning", "questioning", "technician"]);
  assert.deepEqual(ROLES.map((role) => pageFor(moment({}, [role]))), ["chair", "clerk", "technician"]);
});
