/** The one request by which a tablet saves its edits and hears of its person's other devices. */

import { fetched } from "../../../../hub/client/documents/shelf.ts";
import type { Edit, Note } from "./note.ts";

export interface Held {
  readonly revision: number;
  readonly saved: { readonly id: string; readonly stamp: string; readonly note: Note };
}

/** The notes on one version, as the hub has confirmed them. */
export interface Pile {
  readonly document: number;
  readonly held: readonly Held[];
}

export type Piles = ReadonlyMap<number, Pile>;

export interface Exchange {
  readonly person: string;
  readonly session: number;
  readonly document: number;
  readonly known: Readonly<Record<number, number>>;
  readonly edits: readonly Edit[];
}

export interface Answer {
  /** For each edit: why it is not saved. */
  readonly refused: readonly (string | null)[];
  readonly versions: readonly { id: number; document: number; sum: number; newer: readonly Held[] }[];
  /** Whether the person has anything in any session. */
  readonly some: boolean;
}

/** The hub takes 20 edits and 64 KiB at a time. */
const [MOST_EDITS, MOST_BYTES] = [20, 40_000];

/** Half a pair of surrogates, as a cut emoji leaves it, would make the whole request unreadable. */
const encoded = (value: unknown): string => JSON.stringify(value, (_, part) => (typeof part === "string" ? part.replace(/\p{Surrogate}/gu, "\uFFFD") : part));

export async function send(exchange: Exchange, token: string): Promise<Answer> {
  const body = new FormData();
  body.set("token", token);
  body.set("exchange", encoded(exchange));
  return (await fetched("/shelf/notes?door=seat", { method: "POST", body })).json();
}

/** The first edits that fit into a request; a large one goes alone. */
export function portion<T extends Edit>(edits: readonly T[]): T[] {
  let bytes = 0;
  return edits.slice(0, MOST_EDITS).filter((edit, index) => {
    bytes += new TextEncoder().encode(encoded(edit)).length;
    return index === 0 || bytes <= MOST_BYTES;
  });
}

export function knownOf(piles: Piles, doubted: ReadonlySet<number>): Record<number, number> {
  const sure = [...piles].filter(([version]) => !doubted.has(version));
  return Object.fromEntries(sure.map(([version, { held }]) => [version, Math.max(0, ...held.map(({ revision }) => revision))]));
}

/** The piles after an answer. One whose sum differs from the hub's is `doubted`, and is asked for as a whole. */
export function merged(piles: Piles, sent: Exchange, answer: Answer): { piles: Piles; doubted: Set<number> } {
  const next = new Map<number, Pile>();
  const doubted = new Set<number>();
  for (const { id, document, sum, newer } of answer.versions) {
    const old = id in sent.known ? piles.get(id) : undefined;
    const deleted = sent.edits.filter((edit) => edit.version === id && edit.note === null);
    const replaced = new Set([...deleted, ...newer.map(({ saved }) => saved)].map((one) => one.id));
    const held = [...(old?.held ?? []).filter(({ saved }) => !replaced.has(saved.id)), ...newer];
    next.set(id, old && replaced.size === 0 ? old : { document, held });
    if (old && held.reduce((total, { revision }) => total + revision, 0) !== sum) doubted.add(id);
  }
  return { piles: next, doubted };
}
