/** From the same seeds the browser's code makes the server's bytes, and it refuses what the server refuses. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { type Manifest, boxCode, electionIn } from "../../../../hub/client/box/election.ts";
import { at, base64, hex, unbase64 } from "../../../../hub/client/box/group.ts";
import { Dealer, fingerprintOf, seatOf, sharing } from "../../../../hub/client/box/keys.ts";
import { asks, bitsOf } from "../../../../hub/client/box/marks.ts";
import { preparing } from "../../../../hub/client/box/paper.ts";
import { atOnce, inSlices } from "../../../../hub/client/box/slices.ts";
import { Urn, checking } from "../../../../hub/client/box/urn.ts";
import type { SheetShape } from "../../../../hub/client/protocol.ts";
import { checkBallot } from "../../../../hub/verifiable/verify.mjs";
import vectors from "../../verifiable/vectors.json" with { type: "json" };

const seed = (number: number) => new Uint8Array(32).fill(number);
const { committee, envelopes, keys, fingerprint } = vectors.sealing;

test("dealings, envelopes, keys and the fingerprint", () => {
  for (const [index, { exchange, dealing }] of committee.members.entries()) {
    const dealer = new Dealer(seatOf(committee.nonce, committee.members, index + 1), seed(index + 1));
    assert.deepEqual([dealer.exchange, dealer.dealing], [exchange, dealing]);
    assert.deepEqual(dealer.envelopes(committee.members.map((one) => one.exchange)), envelopes[index]);
    assert.equal(String(dealer.key(committee.members, envelopes.map((from) => at(from, index)))), keys[index]);
  }
  assert.equal(fingerprintOf(committee), fingerprint);
});

test("ballots, trackers, the box code and shares of each kind of vote", async () => {
  for (const { manifest, ballots, shares, code } of vectors.votes) {
    const urn = new Urn(electionIn(manifest));
    for (const [index, { bits, ballot, tracker }] of ballots.entries()) {
      const paper = await inSlices(preparing(urn.election, BigInt(index + 1), seed(index + 11), seed(index + 21)));
      assert.deepEqual([paper.tracker(bits), base64(paper.cast(bits))], [tracker, ballot]);
      atOnce(urn.adding(unbase64(ballot)));
    }
    assert.equal(boxCode(urn.election, urn.trackers), code);
    assert.deepEqual(keys.map((key, index) => atOnce(sharing(urn.election.id, index + 1, BigInt(key), urn.sums, seed(index + 1)))), shares);
  }
});

test("every forgery is refused", () => {
  const election = electionIn(at(vectors.votes, 0).manifest);
  for (const [name, ballot] of Object.entries(vectors.forgeries)) assert.throws(() => atOnce(checking(election, unbase64(ballot))), Error, name);
});

test("the independent verifier takes the same ballots, and no forgery", () => {
  for (const { manifest, ballots } of vectors.votes) {
    const { id, key } = electionIn(manifest);
    const checked = (ballot: string) => checkBallot({ ...JSON.parse(manifest), E: hex(id), Y: key.toHex() }, unbase64(ballot));
    for (const { ballot, tracker } of ballots) assert.equal(checked(ballot), tracker);
    for (const [name, ballot] of Object.entries(vectors.forgeries)) assert.equal(checked(ballot), null, name);
  }
});

test("however a sheet is marked, the tablet judges it as the sealed box would", () => {
  for (const [name, { sheet, columns, rows, bits }] of Object.entries(vectors.sheets)) {
    const manifest: Manifest = { ...electionIn(at(vectors.votes, 0).manifest), columns, rows };
    const question = { id: manifest.vote, title: manifest.title, sheet: sheet as SheetShape };
    assert.ok(asks(manifest, question), name);
    assert.ok(!asks(manifest, { ...question, sheet: { ...question.sheet, lines: sheet.lines.map((line) => ({ ...line, name: "Người khác" })) } }), name);
    for (const [marks, wanted] of Object.entries(bits)) assert.equal(bitsOf(manifest, question, `sheet:${marks}`).join(""), wanted, `${name}: ${marks}`);
  }
});
