/** One person's notes on this device: what the hub has confirmed, with the outbox laid over it. */

import { type ReadonlySignal, batch, computed, effect, signal } from "@preact/signals";
import { type Copies, createCopies } from "./copies.ts";
import { type Answer, type Exchange, type Piles, knownOf, merged, portion } from "./exchange.ts";
import { type Address, type Edit, type Note, type Own, keyOf } from "./note.ts";
import { type Outbox, type Waiting, createOutbox } from "./outbox.ts";
import type { NoteStorage } from "./storage.ts";

/** What the notebook needs of the screen around it. */
export interface Surroundings {
  readonly storage: NoteStorage;
  /** The session, and the open document or 0. */
  scope(): { session: number; document: number };
  /** May read signals. */
  mayCopy(document: number): boolean;
  send(exchange: Exchange): Promise<Answer>;
}

/** A reading place may wait: a whole hall turns pages. */
const SOON_MS = { note: 700, place: 10_000 } as const;
const AGAIN_MS = 5000;

function laidOver(piles: Piles, edits: readonly Edit[]): ReadonlyMap<string, Own> {
  const confirmed = [...piles].flatMap(([version, { document, held }]) => held.map(({ saved: { id, stamp, note } }) => ({ id, version, document, stamp, note })));
  const all = new Map<string, Own>(confirmed.map((own) => [keyOf(own), own]));
  for (const edit of edits) {
    const { id, version, document, note } = edit;
    if (note) all.set(keyOf(edit), { id, version, document, note, stamp: `${edit.writer}.${edit.step}` });
    else all.delete(keyOf(edit));
  }
  return all;
}

export class Notebook {
  readonly person: string;
  readonly outbox: Outbox;
  /** By `keyOf`. */
  readonly all: ReadonlySignal<ReadonlyMap<string, Own>>;
  /** The last exchange failed. */
  readonly away = signal(false);
  /** Edits that the hub will not take, and why. They stay in the outbox. */
  readonly refused = signal<ReadonlyMap<Waiting, string>>(new Map());
  /** The hub has something of this person's, in whichever session. */
  readonly some = signal(false);
  private readonly around: Surroundings;
  private readonly copies: Copies;
  private readonly piles = signal<Piles | undefined>(undefined);
  private readonly stopCopying: () => void;
  private doubted: ReadonlySet<number> = new Set();
  private restoring: Promise<unknown> | undefined;
  private running: Promise<void> = Promise.resolve();
  private queued = false;
  private closed = false;
  private due: { at: number; timer: ReturnType<typeof setTimeout> } | undefined;

  constructor(person: string, around: Surroundings) {
    this.person = person;
    this.around = around;
    this.outbox = createOutbox(person, around.storage);
    this.copies = createCopies(person, around.storage);
    this.all = computed(() => laidOver(this.piles.value ?? new Map(), this.outbox.waiting.value));
    this.stopCopying = effect(() => {
      const piles = this.piles.value;
      if (piles) this.copies.keep(new Map([...piles].filter(([, { document }]) => around.mayCopy(document))));
    });
  }

  /** Null deletes. */
  put(at: Address, note: Note | null): void {
    this.outbox.add(at, note, this.all.peek().get(keyOf(at))?.stamp ?? "");
    if (note === null) this.refused.value = new Map(); // there may be room now
    this.syncIn(SOON_MS[note?.kind === "place" ? "place" : "note"]);
  }

  /** Reads the device's storage, until that has worked once. Saving never waits for it. */
  restore(): Promise<unknown> {
    if (this.restoring) return this.restoring;
    const copied = this.copies.load().then((piles) => { this.piles.value = this.piles.peek() ?? piles; }, () => undefined);
    const left = this.outbox.restore().then(() => this.sendable().length > 0 && this.syncIn(0), () => { this.restoring = undefined; });
    this.restoring = Promise.all([copied, left]);
    return this.restoring;
  }

  /** Ends when the outbox is through or the hub has failed; never rejects. One runs at a time. */
  sync(): Promise<void> {
    void this.restore();
    if (!this.queued) this.running = this.running.then(() => this.drain());
    this.queued = true;
    return this.running;
  }

  /** The outbox stays on the device for the next time that this person signs in. */
  close(): void {
    this.closed = true;
    clearTimeout(this.due?.timer);
    this.stopCopying();
  }

  /** Unless one is due sooner. */
  syncIn(ms: number): void {
    const at = performance.now() + ms;
    if (this.closed || (this.due && this.due.at <= at)) return;
    clearTimeout(this.due?.timer);
    this.due = { at, timer: setTimeout(() => { this.due = undefined; void this.sync(); }, ms) };
  }

  private sendable(): Waiting[] {
    return this.outbox.waiting.peek().filter((edit) => !this.refused.peek().has(edit));
  }

  /** What is written meanwhile has a timer of its own. */
  private async drain(): Promise<void> {
    this.queued = false;
    const due = new Set(this.sendable());
    const left = (): Waiting[] => this.sendable().filter((edit) => due.has(edit));
    try {
      do await this.exchange(portion(left()));
      while (!this.closed && (left().length > 0 || this.doubted.size > 0));
    } catch {
      this.away.value = true;
      if (this.sendable().length > 0) this.syncIn(AGAIN_MS * (1 + Math.random()));
    }
  }

  private async exchange(edits: readonly Waiting[]): Promise<void> {
    if (this.closed) return;
    const piles = this.piles.peek() ?? new Map();
    const sent = { person: this.person, ...this.around.scope(), known: knownOf(piles, this.doubted), edits };
    const answer = await this.around.send(sent);
    const next = merged(piles, sent, answer);
    this.doubted = next.doubted;
    batch(() => {
      this.piles.value = next.piles;
      this.away.value = false;
      this.some.value = answer.some;
      edits.forEach((edit, index) => this.settle(edit, answer.refused[index]));
    });
  }

  private settle(edit: Waiting, why: string | null | undefined): void {
    const waiting = this.outbox.waiting.peek();
    if (!why || edit.note?.kind === "place") this.outbox.settle(edit);
    else this.refused.value = new Map([...this.refused.peek()].filter(([one]) => waiting.includes(one))).set(edit, why);
  }
}
