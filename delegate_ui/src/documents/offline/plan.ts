/** What a tablet should keep, in which order, and what it can offer of that while the hub is away. */

import type { Shelf, ShelvedDocument, ShelvedVersion } from "../../../../hub/client/documents/shelf.ts";
import type { Item } from "../reader.ts";

/** The records of a version begin with its id: `12/version`, `12/3/picture`. */
export type Names = ReadonlySet<string>;

export const PARTS = ["picture", "thumbnail", "words"] as const;
export const LEDGER = "ledger";

/** What the tablet knew at its last contact. */
export interface Ledger {
  readonly shelf: Shelf;
  readonly items: readonly Item[];
  readonly name: string;
  /** By the hub's clock (ms). */
  readonly heardAt: number;
  readonly keptUntil: number;
  /** By the device's clock (ms). */
  readonly sessionUntil: number;
}

export interface Progress {
  /** Documents whose newest version is all there, those that may be kept, and those that may not. */
  readonly kept: number;
  readonly wanted: number;
  readonly forbidden: number;
  /** Of the pages of those newest versions, from 0 to 1. */
  readonly share: number;
}

export function versionIn(name: string): number | undefined {
  return /^\d+\//u.test(name) ? Number.parseInt(name, 10) : undefined;
}

export function mayKeep({ offline }: ShelvedDocument, sessionOver: boolean): boolean {
  return offline === "always" || (offline === "session" && !sessionOver);
}

/** Newest versions first, from the item under way onwards; earlier versions last. */
export function wantedOf(shelf: Shelf, sessionOver: boolean, order: readonly string[] = [], underWay = ""): ShelvedVersion[] {
  const from = Math.max(0, order.indexOf(underWay));
  const turns = [...order.slice(from, from + 1), "", ...order.slice(from + 1), ...order.slice(0, from)];
  const documents = shelf.documents.filter((one) => mayKeep(one, sessionOver)).sort((a, b) => turns.indexOf(a.item) - turns.indexOf(b.item));
  return [...documents.flatMap(({ versions }) => versions.slice(-1)), ...documents.flatMap(({ versions }) => versions.slice(0, -1))];
}

/** How many pages from the first on are there. */
export function pagesKept(names: Names, { id, pages }: ShelvedVersion): number {
  let kept = 0;
  while (kept < pages && PARTS.every((part) => names.has(`${id}/${kept + 1}/${part}`))) kept++;
  return names.has(`${id}/version`) ? kept : 0;
}

export const isWhole = (names: Names, version: ShelvedVersion): boolean => pagesKept(names, version) === version.pages;

export function progressOf(shelf: Shelf, names: Names, sessionOver: boolean): Progress {
  const newest = shelf.documents.filter((one) => mayKeep(one, sessionOver)).flatMap(({ versions }) => versions.slice(-1));
  const sum = (count: (version: ShelvedVersion) => number): number => newest.reduce((total, version) => total + count(version), 0);
  return {
    kept: sum((version) => Number(isWhole(names, version))),
    wanted: newest.length,
    forbidden: shelf.documents.length - newest.length,
    share: sum((version) => pagesKept(names, version)) / Math.max(1, sum(({ pages }) => pages)),
  };
}

/** The shelf cut down to the versions of which the device has a page. */
export function keptShelf(shelf: Shelf, names: Names, sessionOver: boolean): Shelf {
  const kept = ({ versions }: ShelvedDocument): ShelvedVersion[] =>
    versions.filter((one) => pagesKept(names, one) > 0).map((one) => ({ ...one, opened: one.opened || names.has(`${one.id}/opened`) }));
  const documents = shelf.documents.filter((one) => mayKeep(one, sessionOver)).map((one) => ({ ...one, versions: kept(one) }));
  return { ...shelf, documents: documents.filter(({ versions }) => versions.length > 0) };
}
