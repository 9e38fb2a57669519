/** A committee device's own box: it checks every ballot itself, and adds them up itself. */

import { type Election, type Row, claimsOf, trackerOf } from "./election.ts";
import { type Bytes, G, type Point, SIZE, ZERO, at, encoded, hashed, hex, joined, must, openly, pieces, point, scalar, sum, total } from "./group.ts";

/** The commitments that a proof of "one of the allowed sums" must have begun with. */
function openings(key: Point, cells: readonly Point[], claim: Row, challenge: bigint, next: () => bigint): Bytes {
  const half = (which: number): Point => total(claim.columns.map((column, index) => openly(at(claim.weights, index), at(cells, 2 * column + which))));
  const [a, b, given] = [half(0), half(1), claim.allowed.slice(1).map(next)];
  return encoded([...given, challenge - sum(given)].flatMap((part, index) => {
    const [answer, rest] = [next(), b.subtract(openly(at(claim.allowed, index), G))];
    return [openly(answer, G).subtract(openly(part, a)), openly(answer, key).subtract(openly(part, rest))];
  }));
}

const bodyOf = (election: Election, ballot: Bytes): Bytes => ballot.subarray(SIZE, SIZE + 2 * SIZE * election.columns.length);

/** Returns a ballot's ciphertexts; throws unless it is a valid ballot of this vote, by a credential on its roll. */
export function* checking(election: Election, ballot: Bytes): Generator<void, Point[]> {
  const [credential, body] = [ballot.subarray(0, SIZE), bodyOf(election, ballot)];
  must(election.roll.includes(hex(credential)), "not on the roll");
  const [cells, proof] = [pieces(body).map(point), pieces(ballot.subarray(SIZE + body.length)).map(scalar)];
  let read = 0;
  const next = (): bigint => at(proof, read++);
  const [challenge, signature, made] = [next(), next(), [] as Bytes[]];
  for (const claim of claimsOf(election.rows)) {
    made.push(openings(election.key, cells, claim, challenge, next));
    yield;
  }
  made.push(openly(signature, G).subtract(openly(challenge, point(credential))).toBytes());
  must(read === proof.length && hashed("ballot", election.id, credential, body, joined(made)) === challenge, "a false ballot");
  return cells;
}

export class Urn {
  readonly election: Election;
  readonly trackers = new Set<string>();
  sums: readonly Point[];
  readonly #credentials = new Set<string>();
  readonly #randomness = new Set<string>();

  constructor(election: Election) {
    this.election = election;
    this.sums = election.columns.flatMap(() => [ZERO, ZERO]);
  }

  /** Which keys of the roll have their ballot here, as the hub's `?have=` takes it. */
  get have(): string {
    return this.election.roll.map((key) => Number(this.#credentials.has(key))).join("");
  }

  /** Checks and adds a ballot; throws, and stays as it was, if that is false or shares anything with another. */
  *adding(ballot: Bytes): Generator<void, void> {
    const cells = yield* checking(this.election, ballot);
    const [credential, body] = [ballot.subarray(0, SIZE), bodyOf(this.election, ballot)];
    const tracker = trackerOf(this.election, credential, body);
    const fresh = new Set(pieces(body).map(hex).filter((piece, index) => index % 2 === 0 && !this.#randomness.has(piece)));
    must(2 * fresh.size === cells.length && !this.#credentials.has(hex(credential)) && !this.trackers.has(tracker), "in the box already");
    this.sums = this.sums.map((before, index) => before.add(at(cells, index)));
    this.trackers.add(tracker);
    this.#credentials.add(hex(credential));
    for (const piece of fresh) this.#randomness.add(piece);
  }
}
