/** The arithmetic of the committee's keys: dealing, envelopes, the fingerprint, and a share in opening a sum. */

import type { Dealing, KeyShare } from "../protocol.ts";
import { codeOf } from "./codes.ts";
import {
  type Bytes, G, type Point, ZERO, at, digest, encoded, hashed, hex, must, newSeed, nonces, openly, packed, pieces, point, scalar, sum, times,
  total, u32, unhex, utf8,
} from "./group.ts";

export interface Member {
  readonly name: string;
  readonly exchange: string;
  readonly dealing: Dealing;
}

export interface Transcript {
  readonly nonce: string;
  readonly members: readonly Member[];
}

/** Where a member stands in a sealing; `place` counts from 1. */
export interface Seat {
  readonly context: Bytes;
  readonly place: number;
  readonly members: number;
}

const FEWEST_MEMBERS = 3;
export const thresholdOf = (members: number): number => Math.floor(members / 2) + 1;

export function seatOf(nonce: string, members: readonly { readonly name: string }[], place: number): Seat {
  must(members.length >= FEWEST_MEMBERS, "too few members");
  return { context: digest("sealing", unhex(nonce), ...members.map((one) => utf8(one.name))), place, members: members.length };
}

export function pledgeOf(seat: Seat, { exchange, dealing }: Omit<Member, "name">): string {
  return hex(digest("commit", seat.context, u32(seat.place), ...[exchange, ...dealing.commitments, dealing.proof].map(unhex)));
}

export function pledgesOf({ nonce, members }: Transcript): string[] {
  return members.map((member, index) => pledgeOf(seatOf(nonce, members, index + 1), member));
}

export function fingerprintOf(committee: Transcript): string {
  return codeOf(digest("committee", seatOf(committee.nonce, committee.members, 0).context, ...pledgesOf(committee).map(unhex)));
}

function dealingChallenge({ context, place, members }: Seat, points: readonly Point[]): bigint {
  return hashed("pok", context, ...[place, members, thresholdOf(members)].map(u32), ...points.map((one) => one.toBytes()));
}

/** The key to which ballots are encrypted. Throws unless each dealer knows its secret: else the last could choose the key. */
export function publicKey({ nonce, members }: Transcript): Point {
  return total(members.map(({ dealing }, index) => {
    const [commitments, proof] = [dealing.commitments.map(point), pieces(unhex(dealing.proof)).map(scalar)];
    must(commitments.length === thresholdOf(members.length) && proof.length === 2, "another threshold");
    const opening = openly(at(proof, 1), G).subtract(openly(at(proof, 0), at(commitments, 0)));
    must(dealingChallenge(seatOf(nonce, members, index + 1), [...commitments, opening]) === proof[0], "a false dealing");
    return at(commitments, 0);
  }));
}

/** One member's secrets while the keys are made; they all follow from one seed. */
export class Dealer {
  readonly exchange: string;
  readonly dealing: Dealing;
  readonly #seat: Seat;
  readonly #secret: bigint;
  readonly #polynomial: bigint[];

  constructor(seat: Seat, seed: Bytes) {
    const draw = nonces(seed, "k");
    this.#seat = seat;
    this.#secret = draw();
    const nonce = draw();
    this.#polynomial = Array.from({ length: thresholdOf(seat.members) }, draw);
    const commitments = this.#polynomial.map((one) => times(one, G));
    const challenge = dealingChallenge(seat, [...commitments, times(nonce, G)]);
    this.exchange = times(this.#secret, G).toHex();
    this.dealing = { commitments: commitments.map((one) => one.toHex()), proof: hex(packed(challenge, nonce + challenge * at(this.#polynomial, 0))) };
  }

  envelopes(exchanges: readonly string[]): string[] {
    return exchanges.map((exchange, index) => {
      const share = this.#polynomial.reduceRight((higher, one) => higher * BigInt(index + 1) + one, 0n);
      return hex(packed(share + this.#pad(exchange, this.#seat.place, index + 1)));
    });
  }

  /** This member's key. Throws unless each envelope holds what its sender's commitments promise. */
  key(members: readonly Member[], envelopes: readonly string[]): bigint {
    const { place } = this.#seat;
    return sum(members.map(({ exchange, dealing }, index) => {
      const share = scalar(unhex(at(envelopes, index))) - this.#pad(exchange, index + 1, place);
      const promised = dealing.commitments.map(point).reduceRight((higher, one) => openly(place, higher).add(one), ZERO);
      must(times(share, G).equals(promised), "a false envelope");
      return share;
    }));
  }

  #pad(exchange: string, sender: number, recipient: number): bigint {
    return hashed("envelope", this.#seat.context, u32(sender), u32(recipient), blinded(this.#secret, point(exchange)).toBytes());
  }
}

/** A secret that is used again is split anew each time, so that the times of its uses do not add up to it. */
function blinded(secret: bigint, of: Point): Point {
  const mask = nonces(newSeed(), "b")();
  return times(secret + mask, of).subtract(times(mask, of));
}

/** A partial decryption of every column's sum, under one proof. It pauses after each column. */
export function* sharing(election: Bytes, place: number, key: bigint, sums: readonly Point[], seed = newSeed()): Generator<void, KeyShare> {
  const nonce = nonces(seed, "d")();
  const [factors, openings]: [Point[], Point[]] = [[], [times(nonce, G)]];
  for (const first of sums.filter((_, index) => index % 2 === 0)) {
    factors.push(blinded(key, first));
    openings.push(times(nonce, first));
    yield;
  }
  const challenge = hashed("decrypt", election, u32(place), times(key, G).toBytes(), encoded(sums), encoded(factors), encoded(openings));
  return { member: place, factors: factors.map((one) => one.toHex()), proof: hex(packed(challenge, nonce + challenge * key)) };
}
