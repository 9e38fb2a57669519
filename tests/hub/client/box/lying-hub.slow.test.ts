/** Whatever a hub tells the devices, it gets no key, no second ballot, and no share but of the one true sum. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { electionIn } from "../../../../hub/client/box/election.ts";
import { G, at, base64, newSeed, unbase64 } from "../../../../hub/client/box/group.ts";
import { bitsOf } from "../../../../hub/client/box/marks.ts";
import { preparing } from "../../../../hub/client/box/paper.ts";
import { atOnce } from "../../../../hub/client/box/slices.ts";
import { Trustee } from "../../../../hub/client/box/trustee.ts";
import { Forgetful } from "../../../../hub/client/box/vault.ts";
import { type Receipt, Wallet } from "../../../../hub/client/box/wallet.ts";
import type { Objection, VoteBoxShape } from "../../../../hub/client/protocol.ts";
import { Committee, MEMBERS, QUESTION, opened } from "./lying-hub.ts";

const unconfirmed = new Committee().pledged().dealt();
const fingerprints = MEMBERS.map((person) => unconfirmed.receive(person));
const sealed = unconfirmed.copy();
sealed.device().confirm(sealed.shown);
const hubs = new Committee().pledged().dealt();
const vote = opened(sealed, 85);
const all = vote.cast();
const some = all.slice(0, 6);

type Lie = [box: VoteBoxShape, sent: readonly Receipt[]];
const holding = (sent: readonly Receipt[], of = vote): Lie => [of.closed(sent), sent];
const whole = (of: typeof vote, seed?: Uint8Array): Lie => holding(of.cast(seed), of);
const also = (ballot: Uint8Array): Lie => holding([...some, { ...at(all, 9), ballot: base64(ballot) }]);

test("one sum of a vote is opened, again if need be, and never a second", () => {
  const committee = sealed.copy();
  const first = committee.turn(...holding(all));
  assert.deepEqual(committee.turn(...holding([...all].reverse())).share.factors, first.share.factors);
  committee.device().confirm(committee.shown);
  assert.throws(() => committee.turn(...holding(all.slice(1))), { objection: "opened_before" });
  assert.throws(() => committee.turn(...whole(opened(sealed, 6))), { objection: "opened_before" });
});

const LIES: Record<string, [Objection, () => Lie]> = {
  "a single ballot": ["other_box", () => holding(all.slice(0, 1))],
  "fewer ballots than the wall shows": ["other_box", () => [vote.closed(all), some]],
  "another box code": ["other_box", () => [{ ...vote.closed(some), code: "0".repeat(20) }, some]],
  "two trackers alike": ["other_box", () => [vote.closed([...some, at(some, 0)]), some]],
  "a ballot dropped after it was seen": ["ballot_dropped", () => [vote.closed(some.slice(1)), some]],
  "one ballot many times": ["false_ballot", () => holding(some.map(() => at(all, 0)))],
  "the same ciphertexts under other credentials": ["false_ballot", () => whole(opened(sealed, 6), newSeed())],
  "a ballot without a proof": ["false_ballot", () => also(unbase64(at(all, 9).ballot ?? "").fill(1, -32))],
  "a foreign credential": ["false_ballot", () => also(atOnce(preparing(vote.election, 7n)).cast([1, 0, 0]))],
  "ballots of another vote": ["false_ballot", () => holding(some, opened(sealed, 85, { roll: vote.election.roll, session: "2" }))],
  "another digest of the vote": ["other_vote", () => [{ ...vote.closed(some), election: "00".repeat(32) }, some]],
  "another question": ["other_vote", () => whole(opened(sealed, 6, { title: "Việc khác" }))],
  "more keys on the roll than were issued": ["other_vote", () => [{ ...vote.closed(some), issued: 84 }, some]],
  "its own committee's key": ["other_committee", () => whole(opened(hubs, 6))],
};
for (const [name, [objection, lie]] of Object.entries(LIES)) {
  test(`no share for ${name}`, () => assert.throws(() => sealed.copy().turn(...lie()), { objection }));
}

test("a key opens nothing before its member has confirmed the fingerprint, nor once it is wiped", () => {
  assert.throws(() => unconfirmed.copy().turn(...holding(some)), { objection: "other_committee" });
  const committee = sealed.copy();
  for (const person of MEMBERS) committee.device(person).wipe();
  assert.equal(committee.kept.size, 0);
});

test("a hub that sits between the members makes them read different fingerprints", () => {
  assert.equal(new Set(fingerprints).size, 1);
  const real = new Committee().pledged();
  const deceived = MEMBERS.map((person) => {
    const kept = new Map([...real.kept].filter(([key]) => key.endsWith(person)));
    return Object.assign(new Committee(), { kept }).pledged().dealt().receive(person);
  });
  assert.equal(new Set(deceived).size, 3);
});

test("a device shows its dealing only after all pledges, and sends envelopes to one set of keys", () => {
  const early = new Committee();
  early.show("An", early.device().pledge(early.shown));
  assert.throws(() => early.device().deal(early.shown), /other pledges/u);
  early.pledged().dealt().show("Bình", { exchange: G.toHex() });
  assert.throws(() => early.device().deal(early.shown), /other pledges/u);
});

test("a device finds an exchanged dealing, a false envelope, and a key without a proof", () => {
  const dealt = new Committee().pledged().dealt();
  assert.throws(() => dealt.copy().show("Cảnh", { dealing: hubs.shown.members.Cảnh!.dealing! }).receive(), /not what was pledged/u);
  assert.throws(() => Object.assign(dealt.copy(), { envelopes: hubs.envelopes }).receive(), /a false envelope/u);
  const rogue = { exchange: G.toHex(), dealing: { ...hubs.shown.members.Cảnh!.dealing!, commitments: [G.toHex(), G.toHex()] } };
  assert.throws(() => opened(dealt.show("Cảnh", rogue), 1), /a false dealing/u);
});

test("a tablet hands out one ballot a vote, and never one that it has opened", () => {
  const { wallets: [wallet], election, paper } = opened(sealed, 6);
  const [spoiled, first, second] = [paper(wallet!), paper(wallet!), paper(wallet!)];
  spoiled.spoil([1, 0, 0], "1");
  assert.throws(() => wallet!.handOut(election, spoiled, [1, 0, 0]), /used/u);
  assert.deepEqual(wallet!.handOut(election, first, [1, 0, 0]), wallet!.handOut(election, second, [0, 1, 0]));
  assert.throws(() => first.spoil([1, 0, 0], "1"), /used/u);
  assert.equal(wallet!.secretFor(election), undefined);
});

test("a tablet marks the column that bears its choice, and refuses one that proves nothing", () => {
  const turned = opened(sealed, 1, { columns: [...vote.election.columns].reverse() });
  assert.deepEqual(bitsOf(turned.election, QUESTION, "for"), [0, 0, 1]);
  assert.throws(() => electionIn(vote.closed([]).manifest.replace("[0,1,2]", "[0,1,1]")), /a column in no row/u);
});

test("a device that cannot remember makes no key", () => {
  const blank = { get: () => null, set: () => undefined };
  assert.throws(() => new Wallet(blank, "1", "A").enrol(), Forgetful);
  assert.throws(() => new Trustee(blank, "1", "An").pledge(sealed.shown), Forgetful);
});
