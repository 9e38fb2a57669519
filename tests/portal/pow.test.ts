// The phone's proof of work is the one that tests/portal/test_intake.py shows the portal to take.
import assert from "node:assert/strict";
import { test } from "node:test";

test("the proof of a key", async () => {
  const { prove } = await import(new URL("../../portal/kit/static/pow.js", import.meta.url).href);
  assert.equal(await prove("0123456789abcdef", 17), "14816.35474.11220.6950.37801.5621.23834.48352");
});
