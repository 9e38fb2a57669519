/**
 * A committee member's key. It believes nothing that the hub says: a device that decrypts whatever it is sent
 * decrypts single voters.
 */

import type { ConfirmKey, DealKey, Objection, PledgeKey, SealingShape, TurnKey, VoteBoxShape } from "../protocol.ts";
import type { Memory } from "../storage.ts";
import { FEWEST_BALLOTS } from "./limits.ts";
import { boxCode, electionIn, keyOf } from "./election.ts";
import { digest, encoded, hex, must, newSeed, unbase64, unhex } from "./group.ts";
import { Dealer, type Seat, type Transcript, pledgeOf, pledgesOf, seatOf, sharing } from "./keys.ts";
import { type Question, asks } from "./marks.ts";
import { Urn } from "./urn.ts";
import { Vault } from "./vault.ts";

/** The device will not open this box. */
export class Objecting extends Error {
  readonly objection: Objection;

  constructor(objection: Objection) {
    super(objection);
    this.objection = objection;
  }
}

interface Kept {
  readonly nonce: string;
  /** Until the member confirms: it would open the envelopes again. */
  readonly seed?: string;
  /** Everybody's pledge and exchange key, fixed before this device showed its dealing. */
  readonly pledged?: string;
  readonly key?: { readonly secret: string; readonly place: number; readonly fingerprint: string };
  /** For each vote, the digest of the one sum that this key has opened. */
  readonly opened?: Readonly<Record<string, string>>;
}

function membersOf(sealing: SealingShape) {
  return sealing.order.flatMap((person) => sealing.members[person] ?? []);
}

/** Throws unless everybody has dealt. */
export function transcriptOf(sealing: SealingShape): Transcript {
  const members = membersOf(sealing).map(({ name, exchange, dealing }) => {
    must(exchange !== undefined && dealing !== undefined, "not dealt");
    return { name, exchange, dealing };
  });
  return { nonce: sealing.nonce, members };
}

/** Each step can be repeated after a reload. It throws `Forgetful`, `Objecting`, or an Error where a key is false. */
export class Trustee {
  readonly #vault: Vault<Kept>;
  readonly #person: string;

  constructor(memory: Memory, session: string, person: string) {
    this.#vault = new Vault(memory, `key.${session}.${person}`);
    this.#person = person;
  }

  /** Whether the member made this sealing's key on this device. */
  holds(sealing: SealingShape): boolean {
    const [kept, pledge] = [this.#vault.read(), sealing.members[this.#person]?.pledge];
    if (kept?.nonce !== sealing.nonce) return false;
    return kept.pledged !== undefined || pledge === undefined || pledge === this.pledge(sealing).pledge;
  }

  /** As this device worked it out; the member reads this one aloud, never the hub's. */
  get fingerprint(): string | undefined {
    return this.#vault.read()?.key?.fingerprint;
  }

  pledge(sealing: SealingShape): PledgeKey {
    if (this.#vault.read()?.nonce !== sealing.nonce) this.#vault.write({ nonce: sealing.nonce, seed: hex(newSeed()) });
    const dealer = this.#dealer(sealing);
    return { do: "PledgeKey", sealing: sealing.id, exchange: dealer.exchange, pledge: pledgeOf(this.#seat(sealing), dealer) };
  }

  deal(sealing: SealingShape): DealKey {
    const dealer = this.#pinned(sealing);
    return { do: "DealKey", sealing: sealing.id, dealing: dealer.dealing, envelopes: dealer.envelopes(membersOf(sealing).map((one) => one.exchange ?? "")) };
  }

  /** Checks all dealings and envelopes, keeps the key, and returns the fingerprint. */
  receive(sealing: SealingShape, envelopes: readonly string[]): string {
    const before = this.#kept(sealing).key;
    if (before) return before.fingerprint;
    const [dealer, committee] = [this.#pinned(sealing), transcriptOf(sealing)];
    must(pledgesOf(committee).join() === membersOf(sealing).map((one) => one.pledge).join(), "not what was pledged");
    const key = { fingerprint: keyOf(committee).fingerprint, place: this.#seat(sealing).place, secret: String(dealer.key(committee.members, envelopes)) };
    this.#vault.write({ ...this.#kept(sealing), key });
    return key.fingerprint;
  }

  /** Only once the member has heard the others read the same fingerprint. */
  confirm(sealing: SealingShape): ConfirmKey {
    const { seed: _, ...kept } = this.#kept(sealing);
    must(kept.key !== undefined, "no key");
    this.#vault.write({ opened: {}, ...kept });
    return { do: "ConfirmKey", sealing: sealing.id, fingerprint: kept.key.fingerprint };
  }

  wipe(): void {
    this.#vault.write(undefined);
  }

  /** An empty urn for a vote that is encrypted to this key, and asks what the screen shows. */
  urnFor(box: VoteBoxShape, question: Question): Urn {
    let urn: Urn;
    try {
      urn = new Urn(electionIn(box.manifest));
    } catch {
      throw new Objecting("other_vote");
    }
    if (urn.election.fingerprint !== this.fingerprint) throw new Objecting("other_committee");
    const same = hex(urn.election.id) === box.election && urn.election.roll.length === box.issued;
    if (!same || !asks(urn.election, question)) throw new Objecting("other_vote");
    return urn;
  }

  /** Opens the urn's own sum, and for each vote one sum ever: two sums would differ by somebody's ballot. */
  *turning(urn: Urn, box: VoteBoxShape): Generator<void, TurnKey> {
    const [kept, { id, vote, fingerprint }] = [this.#vault.read(), urn.election];
    if (kept?.opened === undefined || kept.key?.fingerprint !== fingerprint) throw new Objecting("other_committee");
    compare(urn, box);
    if (urn.trackers.size < FEWEST_BALLOTS) throw new Objecting("other_box");
    const [{ sums }, name] = [urn, `vote ${vote}`];
    const sum = hex(digest("sum", id, encoded(sums)));
    if ((kept.opened[name] ?? sum) !== sum) throw new Objecting("opened_before");
    this.#vault.write({ ...kept, opened: { ...kept.opened, [name]: sum } });
    return { do: "TurnKey", vote, share: yield* sharing(id, kept.key.place, BigInt(kept.key.secret), sums) };
  }

  #kept(sealing: SealingShape): Kept {
    const kept = this.#vault.read();
    must(kept?.nonce === sealing.nonce, "another sealing");
    return kept;
  }

  #seat(sealing: SealingShape): Seat {
    must(sealing.order.includes(this.#person) && membersOf(sealing).length === new Set(sealing.order).size, "no member");
    return seatOf(sealing.nonce, membersOf(sealing), sealing.order.indexOf(this.#person) + 1);
  }

  /** The seed is bound to the seat: one nonce under two challenges would give the dealer's secret away. */
  #dealer(sealing: SealingShape): Dealer {
    const [{ seed }, seat] = [this.#kept(sealing), this.#seat(sealing)];
    must(seed !== undefined, "confirmed already");
    return new Dealer(seat, digest("seat", unhex(seed), seat.context, Uint8Array.of(seat.place)));
  }

  /** Envelopes go to one set of keys only, and nobody changes a pledge after seeing this device's dealing. */
  #pinned(sealing: SealingShape): Dealer {
    const [kept, dealer, members, mine] = [this.#kept(sealing), this.#dealer(sealing), membersOf(sealing), sealing.members[this.#person]];
    const pledged = JSON.stringify(members.map((one) => [one.pledge, one.exchange]));
    must(mine?.exchange === dealer.exchange && mine.pledge === pledgeOf(this.#seat(sealing), dealer), "not my pledge");
    must(members.every((one) => one.pledge && one.exchange) && (kept.pledged ?? pledged) === pledged, "other pledges");
    this.#vault.write({ ...kept, pledged });
    return dealer;
  }
}

/** Checks a ballot as the hub sends it, and adds it. */
export function* admitting(urn: Urn, ballot: string): Generator<void, void> {
  try {
    yield* urn.adding(unbase64(ballot));
  } catch {
    throw new Objecting("false_ballot");
  }
}

/** Returns the code of a closed box whose ballots are all in the urn; the member compares it with the wall. */
export function compare(urn: Urn, box: VoteBoxShape): string {
  const [listed, code] = [new Set(box.trackers), boxCode(urn.election, urn.trackers)];
  if ([...urn.trackers].some((tracker) => !listed.has(tracker))) throw new Objecting("ballot_dropped");
  if (box.trackers?.length !== urn.trackers.size || box.code !== code) throw new Objecting("other_box");
  return code;
}
