/** A vote's manifest, ready to compute with. A device works its digest and key out itself, and takes neither from the hub. */

import { codeOf } from "./codes.ts";
import { type Bytes, FORMAT, type Point, digest, must, utf8 } from "./group.ts";
import { type Transcript, fingerprintOf, publicKey } from "./keys.ts";

export interface Column {
  readonly mark: string;
  readonly name?: string;
  readonly line?: number;
}

export interface Row {
  readonly columns: readonly number[];
  readonly weights: readonly number[];
  readonly allowed: readonly number[];
}

export interface Manifest {
  readonly format: string;
  readonly group: string;
  readonly vote: string;
  readonly title: string;
  readonly committee: Transcript;
  readonly columns: readonly Column[];
  readonly rows: readonly Row[];
  readonly roll: readonly string[];
}

export interface Election extends Manifest {
  readonly id: Bytes;
  readonly key: Point;
  readonly fingerprint: string;
}

const WINDOW = 6;
let known: { fingerprint: string; key: Point } | undefined;

/** The committee's key with its table of multiples, kept from vote to vote. Call it at the sealing, and no vote waits for it. */
export function keyOf(committee: Transcript): { fingerprint: string; key: Point } {
  const fingerprint = fingerprintOf(committee);
  if (known?.fingerprint !== fingerprint) known = { fingerprint, key: publicKey(committee).precompute(WINDOW, false) };
  return known;
}

/** Throws unless the manifest is of our format, its keys are proven, and each column has to prove that it is 0 or 1. */
export function electionIn(text: string): Election {
  const manifest = JSON.parse(text) as Manifest;
  must(manifest.format === FORMAT && manifest.group === "ristretto255", "another format");
  must(new Set(manifest.roll).size === manifest.roll.length, "a key twice on the roll");
  const proven = new Set(manifest.rows.flatMap((row) => row.columns));
  must(proven.size === manifest.columns.length && manifest.columns.every((_, index) => proven.has(index)), "a column in no row");
  return { ...manifest, id: digest("vote", utf8(text)), ...keyOf(manifest.committee) };
}

/** What a ballot proves, in order: a row's columns not met before, then the row. */
export function claimsOf(rows: readonly Row[]): Row[] {
  const met = new Set<number>();
  return rows.flatMap((row) => {
    const fresh = row.columns.filter((column) => !met.has(column));
    for (const column of fresh) met.add(column);
    return [...fresh.map((column) => ({ columns: [column], weights: [1], allowed: [0, 1] })), row];
  });
}

export function trackerOf(election: Election, credential: Bytes, ciphertexts: Bytes): string {
  return codeOf(digest("tracker", election.id, credential, ciphertexts));
}

/** The code of a closed box, which the wall shows. */
export function boxCode(election: Election, trackers: Iterable<string>): string {
  return codeOf(digest("box", election.id, ...[...trackers].sort().map(utf8)));
}
