/** A hub in the test's hands, between the real code of three committee devices and of delegates' tablets. */

import { boxCode, electionIn } from "../../../../hub/client/box/election.ts";
import { at, hex } from "../../../../hub/client/box/group.ts";
import { preparing } from "../../../../hub/client/box/paper.ts";
import { atOnce } from "../../../../hub/client/box/slices.ts";
import { Trustee, admitting, transcriptOf } from "../../../../hub/client/box/trustee.ts";
import { type Receipt, Wallet } from "../../../../hub/client/box/wallet.ts";
import type { SealingShape, TrusteeShape, TurnKey, VoteBoxShape } from "../../../../hub/client/protocol.ts";
import type { Memory } from "../../../../hub/client/storage.ts";
import vectors from "../../verifiable/vectors.json" with { type: "json" };

export const MEMBERS = ["An", "Bình", "Cảnh"];
export const QUESTION = { id: "9", title: "Biểu quyết" };

export function memory(kept = new Map<string, string>()): Memory {
  return { get: (key) => kept.get(key) ?? null, set: (key, value) => void (value === undefined ? kept.delete(key) : kept.set(key, value)) };
}

export class Committee {
  kept = new Map<string, string>();
  envelopes: (readonly string[])[] = [];
  shown: SealingShape = {
    id: "1", nonce: "5e".repeat(32), stage: "pledging", threshold: 2, order: MEMBERS,
    members: Object.fromEntries(MEMBERS.map((name) => [name, { name, present: true, confirmed: false, wiped: false }])),
  };

  /** Made anew at each step, as after a reload. */
  device(person = "An"): Trustee {
    return new Trustee(memory(this.kept), "1", person);
  }

  show(person: string, changes: Partial<TrusteeShape>): this {
    this.shown = { ...this.shown, members: { ...this.shown.members, [person]: { ...this.shown.members[person]!, ...changes } } };
    return this;
  }

  pledged(): this {
    for (const person of MEMBERS) this.show(person, this.device(person).pledge(this.shown));
    return this;
  }

  dealt(): this {
    const deals = MEMBERS.map((person) => this.device(person).deal(this.shown));
    for (const [index, { dealing }] of deals.entries()) this.show(at(MEMBERS, index), { dealing });
    this.envelopes = deals.map((one) => one.envelopes);
    return this;
  }

  receive(person = "An"): string {
    return this.device(person).receive(this.shown, this.envelopes.map((from) => at(from, MEMBERS.indexOf(person))));
  }

  /** The same devices, with a memory of their own from here on. */
  copy(): Committee {
    return Object.assign(new Committee(), this, { kept: new Map(this.kept) });
  }

  /** Has a device open a box with these ballots. */
  turn(box: VoteBoxShape, sent: readonly Receipt[]): TurnKey {
    const urn = this.device().urnFor(box, QUESTION);
    for (const { ballot } of sent) atOnce(admitting(urn, ballot ?? ""));
    return atOnce(this.device().turning(urn, box));
  }
}

export function opened(committee: Committee, voters: number, changes: object = {}) {
  const wallets = Array.from({ length: voters }, () => new Wallet(memory(), "1", "A"));
  const roll = wallets.map((one) => one.enrol().key).sort();
  const manifest = JSON.stringify({ ...JSON.parse(at(vectors.votes, 0).manifest), committee: transcriptOf(committee.shown), roll, ...changes });
  const election = electionIn(manifest);
  const paper = (wallet: Wallet, seed?: Uint8Array) => atOnce(preparing(election, wallet.secretFor(election) ?? 0n, seed));
  const closed = (listed: readonly Receipt[]): VoteBoxShape => {
    const trackers = listed.map((one) => one.tracker);
    const shown = { vote: "9", manifest, election: hex(election.id), fingerprint: election.fingerprint, issued: voters };
    return { ...shown, trackers, code: boxCode(election, trackers), unissued: [], challenges: 0, turned: [], missing: 2, objections: {} };
  };
  return { wallets, election, paper, closed, cast: (seed?: Uint8Array) => wallets.map((one) => one.handOut(election, paper(one, seed), [1, 0, 0])) };
}
