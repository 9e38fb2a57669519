// The tablet's code and the verifier were written apart, and must agree.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ristretto255 } from "@noble/curves/ed25519.js";
import { electionIn } from "../../../hub/client/box/election.ts";
import { preparing } from "../../../hub/client/box/paper.ts";
import { checkAddress } from "../../../hub/client/verifier/address.ts";
import { checkBallot, checkSpoiled } from "../../../hub/verifiable/verify.mjs";
import record from "./record.json" with { type: "json" };

const SECRET = 7n;
const BITS = [0, 0, 1];
const sample = JSON.parse(record.manifest);
const roll = [...sample.roll, ristretto255.Point.BASE.multiply(SECRET).toHex()].sort();
const manifest = JSON.stringify({ ...sample, roll });
const election = electionIn(manifest);

function aPaper() {
  const steps = preparing(election, SECRET);
  let step = steps.next();
  while (!step.done) step = steps.next();
  return step.value;
}

test("a tablet's address for checking gives its choice and its tracker", () => {
  const paper = aPaper();
  const tracker = paper.tracker(BITS);
  const spoiled = checkAddress(paper.spoil(BITS, "1").replace("/check", ""));
  assert.ok(spoiled);
  const { counts, trackers } = checkSpoiled(Buffer.from(JSON.stringify({ format: "ngt1", stage: "open", manifest })), spoiled);
  assert.deepEqual([counts, trackers], [BITS, [tracker]]);
});

test("a tablet's ballot is valid only with its credential on the roll", () => {
  const paper = aPaper();
  const [tracker, ballot] = [paper.tracker(BITS), paper.cast(BITS)];
  const given = { E: Buffer.from(election.id).toString("hex"), Y: election.key.toHex(), rows: sample.rows };
  assert.equal(checkBallot({ ...given, roll }, ballot), tracker);
  assert.equal(checkBallot({ ...given, roll: sample.roll }, ballot), null);
});
