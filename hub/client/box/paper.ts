/** One blank ballot. Nearly all of its arithmetic does not depend on the choice, and is done while the delegate reads. */

import { type Election, type Row, claimsOf, trackerOf } from "./election.ts";
import { type Bytes, G, at, hashed, hex, joined, must, newSeed, nonces, packed, sum, times } from "./group.ts";

/** 0 or 1 for each column. */
export type Bits = readonly number[];

interface Cell {
  readonly randomness: bigint;
  /** The ciphertext of 0, and of 1. */
  readonly sealed: readonly Bytes[];
}

/** One allowed sum of a claim; `opening` gives its two commitments for the sum that the voter really has. */
interface Branch {
  readonly nonce: bigint;
  readonly part: bigint;
  opening(real: number): Bytes;
}

interface Claim extends Row {
  readonly branches: readonly Branch[];
}

export interface Paper {
  tracker(bits: Bits): string;
  /** Does the work of `cast` while the delegate looks the choice over. */
  foresee(bits: Bits): void;
  /** The ballot for the box. A paper is cast or spoiled once: two proofs from one would give its secrets away. */
  cast(bits: Bits): Bytes;
  /** "Kiểm tra": the address at which a second device opens this ballot. */
  spoil(bits: Bits, session: string): string;
}

/** With more allowed sums than this, none is worked out beforehand, so the press takes as long for each. */
const FEW_SUMS = 2;

function cellOf(election: Election, randomness: bigint): Cell {
  const [first, mask] = [times(randomness, G).toBytes(), times(randomness, election.key)];
  return { randomness, sealed: [mask, mask.add(G)].map((second) => joined([first, second.toBytes()])) };
}

function branchOf(election: Election, row: Row, value: number, draw: () => bigint): Branch {
  const [nonce, part] = [draw(), draw()];
  const [first, mask] = [times(nonce, G).toBytes(), times(nonce, election.key)];
  const made = (real: number): Bytes => joined([first, mask.subtract(times(part * BigInt(real - value), G)).toBytes()]);
  const ready = new Map((row.allowed.length > FEW_SUMS ? [] : row.allowed).map((real) => [real, made(real)]));
  return { nonce, part, opening: (real) => ready.get(real) ?? made(real) };
}

export function sumOf(row: Row, bits: Bits): number {
  return row.columns.reduce((before, column, index) => before + at(row.weights, index) * at(bits, column), 0);
}

function answers(claim: Claim, cells: readonly Cell[], bits: Bits, challenge: bigint): Bytes {
  const randomness = sum(claim.columns.map((column, index) => BigInt(at(claim.weights, index)) * at(cells, column).randomness));
  const [real, rest] = [claim.allowed.indexOf(sumOf(claim, bits)), challenge - sum(claim.branches.map((one) => one.part))];
  const parts = claim.branches.map(({ part }, index) => (index === real ? part + rest : part));
  return packed(...parts.slice(0, -1), ...claim.branches.map(({ nonce }, index) => nonce + at(parts, index) * randomness));
}

function* each<From, To>(list: readonly From[], make: (one: From) => To): Generator<void, To[]> {
  const made: To[] = [];
  for (const one of list) {
    made.push(make(one));
    yield;
  }
  return made;
}

/** Prepares a paper for a credential's secret. `seed` encrypts it and is shown when it is spoiled; `prover` never is. */
export function* preparing(election: Election, secret: bigint, seed = newSeed(), prover = newSeed()): Generator<void, Paper> {
  const [hide, draw, credential] = [nonces(seed, "r"), nonces(prover, "w"), times(secret, G).toBytes()];
  const cells = yield* each(election.columns, () => cellOf(election, hide()));
  const claims = yield* each(claimsOf(election.rows), (row) => ({ ...row, branches: row.allowed.map((value) => branchOf(election, row, value, draw)) }));
  const body = (bits: Bits): Bytes => joined(cells.map((cell, column) => at(cell.sealed, at(bits, column))));
  const nonce = draw();
  return usedOnce(claims, {
    tracker: (bits) => trackerOf(election, credential, body(bits)),
    cast(bits) {
      const openings = claims.flatMap((claim) => claim.branches.map((one) => one.opening(sumOf(claim, bits))));
      const challenge = hashed("ballot", election.id, credential, body(bits), joined([...openings, times(nonce, G).toBytes()]));
      return joined([credential, body(bits), packed(challenge, nonce + challenge * secret), ...claims.map((claim) => answers(claim, cells, bits, challenge))]);
    },
    spoil(bits, session) {
      return `/check#${[session, hex(election.id), election.roll.indexOf(hex(credential)), hex(seed), BigInt(`0b${bits.join("")}`).toString(16)].join(".")}`;
    },
  });
}

/** A proof that is made ahead stays in here unless it is the one that is cast. */
function usedOnce(claims: readonly Row[], paper: Omit<Paper, "foresee">): Paper {
  let used = false;
  let ahead: { readonly of: string; readonly ballot: Bytes } | undefined;
  const use = (bits: Bits): Bits => {
    must(!used && claims.every((claim) => claim.allowed.includes(sumOf(claim, bits))), "used, or no allowed choice");
    used = true;
    return bits;
  };
  const proven = (bits: Bits): Bytes => {
    if (ahead?.of !== bits.join()) ahead = { of: bits.join(), ballot: paper.cast(bits) };
    return ahead.ballot;
  };
  return {
    tracker: paper.tracker,
    foresee: (bits) => void proven(bits),
    cast: (bits) => proven(use(bits)),
    spoil: (bits, session) => paper.spoil(use(bits), session),
  };
}
