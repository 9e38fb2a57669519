/** A delegate in a verifiable vote: a paper is made ready, marked, and then cast or spoiled. The choice stays in memory. */

import { type ReadonlySignal, batch, computed, signal } from "@preact/signals";
import type { Pressed } from "../../../hub/client/ballot.ts";
import { type Election, electionIn, keyOf } from "../../../hub/client/box/election.ts";
import { hex } from "../../../hub/client/box/group.ts";
import { asks, bitsOf } from "../../../hub/client/box/marks.ts";
import { type Paper, preparing } from "../../../hub/client/box/paper.ts";
import { transcriptOf } from "../../../hub/client/box/trustee.ts";
import { Forgetful } from "../../../hub/client/box/vault.ts";
import { Wallet } from "../../../hub/client/box/wallet.ts";
import type { SealingShape } from "../../../hub/client/protocol.ts";
import { rest, whenever, worked } from "./chores.ts";
import { type Device, type Mishap, type Poll, pollOf } from "./device.ts";
import { keepEnrolled } from "./enrolling.ts";
import { Receipts } from "./receipts.ts";

/** Why no ballot can be cast on this device. */
export type Bar = "unissued" | "elsewhere" | "misfit";
export type Stand = Bar | "waiting" | "blank" | "handed" | "cast";

export interface Spoiled { readonly tracker: string; readonly path: string }

/** The confirming step is drawn before its proof is made. */
const DRAWN_MS = 50;

/** What the hub sent may be false in any way; the screen then says that it does not fit. */
function unlessFalse<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}

function fits(election: Election, { vote, box }: Poll, sealing: SealingShape | undefined): boolean {
  const ours = election.fingerprint === sealing?.fingerprint && election.fingerprint === box.fingerprint;
  return ours && hex(election.id) === box.election && election.roll.length === box.issued && asks(election, vote);
}

export class Voter {
  /** What was pressed and is still to be confirmed. */
  readonly choice = signal<Pressed | undefined>(undefined);
  readonly spoiled = signal<Spoiled | undefined>(undefined);
  /** The ballot could not be stored, so it was not sent. */
  readonly forgetful = signal(false);
  /** Nothing while no verifiable vote asks me. */
  readonly stand = computed(() => this.#stand());
  readonly tracker = computed(() => this.#marked.value?.paper.tracker(this.#marked.value.bits));
  /** My own ballot needs the processor now, or at any moment. */
  readonly pressing = computed(() => this.stand.value === "blank" && (this.#paper.value === undefined || this.choice.value !== undefined));
  readonly unready: ReadonlySignal<Mishap | undefined>;
  readonly receipts: Receipts;
  readonly #device: Device;
  readonly #wallet: Wallet;
  readonly #paper = signal<Paper | undefined>(undefined);
  readonly #papers = signal(0);
  readonly #manifest = computed(() => pollOf(this.#device.live)?.box.manifest);
  readonly #election = computed(() => unlessFalse(() => electionIn(this.#manifest.value ?? "")));
  readonly #marked = computed(() => {
    const [paper, choice, election, vote] = [this.#paper.value, this.choice.value, this.#election.value, this.#device.live.parts.vote.peek()];
    return paper && choice && election && vote && { paper, election, bits: bitsOf(election, vote, choice) };
  });

  constructor(device: Device) {
    this.#device = device;
    this.#wallet = new Wallet(device.memory, device.session, device.person);
    this.unready = keepEnrolled(device, this.#wallet);
    this.receipts = new Receipts(device, this.#wallet, this.#election);
    const blank = (): string | false | undefined => this.stand.value === "blank" && pollOf(device.live)?.box.election;
    whenever(device, () => device.live.parts.own.value?.may_vote && this.#sealing?.stage === "sealed" && this.#sealing.id, () => this.#warm());
    whenever(device, blank, (over) => over.addEventListener("abort", () => this.#forget()));
    whenever(device, () => blank() && `${blank()} ${this.#papers.value}`, (over) => this.#prepare(over));
    whenever(device, () => this.tracker.value, (over) => this.#foresee(over));
    whenever(device, () => this.#isUnsent() && this.receipts.current.value?.tracker, () => this.send());
  }

  cast(): void {
    const marked = this.#marked.value;
    if (marked === undefined || !this.#device.live.ballot.value.mayPress) return;
    try {
      // One batch, so that the frame leaves before the screen does any work.
      batch(() => this.send(this.#wallet.handOut(marked.election, marked.paper, marked.bits)));
    } catch (error) {
      if (!(error instanceof Forgetful)) throw error;
      this.forgetful.value = true;
      this.#papers.value += 1;
    }
  }

  /** Sends the one ballot of this vote, again if need be. */
  send(receipt = this.receipts.current.value): void {
    if (receipt?.ballot !== undefined) this.#device.live.press(`encrypted:${receipt.ballot}`);
  }

  spoil(): void {
    if (this.#marked.value === undefined) return;
    const { paper, bits, election } = this.#marked.value;
    batch(() => {
      this.spoiled.value = { tracker: paper.tracker(bits), path: paper.spoil(bits, this.#device.session) };
      this.choice.value = undefined;
      this.#papers.value += 1;
    });
    // Asked once: the hub only counts checks, and a second try could count this one twice.
    void this.#device.live.ask({ do: "SpoilBallot", vote: election.vote });
  }

  get #sealing(): SealingShape | undefined {
    return this.#device.live.parts.box.value?.sealing;
  }

  #warm(): void {
    unlessFalse(() => this.#sealing && keyOf(transcriptOf(this.#sealing)));
  }

  #stand(): Stand | undefined {
    const { live, person } = this.#device;
    const [vote, poll, mine] = [live.parts.vote.value, pollOf(live), live.ballot.value];
    if (!vote?.verifiable || vote.stage !== "open" || !live.parts.own.value?.entitled) return undefined;
    if (poll === undefined || mine.vote !== vote.id) return "waiting";
    if (mine.recorded) return "cast";
    if (this.receipts.current.value) return "handed";
    if (poll.box.unissued.includes(person)) return "unissued";
    const election = this.#election.value;
    if (election === undefined || !fits(election, poll, this.#sealing)) return "misfit";
    return this.#wallet.secretFor(election) === undefined ? "elsewhere" : "blank";
  }

  /** After a refusal that will not pass by itself, the delegate decides when it goes again. */
  #isUnsent(): boolean {
    const { phase, mayPress, refused } = this.#device.live.ballot.value;
    return this.stand.value === "handed" && phase === "not_chosen" && mayPress && refused === undefined;
  }

  async #prepare(over: AbortSignal): Promise<void> {
    this.#paper.value = undefined;
    const election = this.#election.value;
    const secret = election && this.#wallet.secretFor(election);
    if (election && secret !== undefined) this.#paper.value = await worked(preparing(election, secret), over);
  }

  async #foresee(over: AbortSignal): Promise<void> {
    await rest(this.#device, DRAWN_MS, over);
    this.#marked.value?.paper.foresee(this.#marked.value.bits);
  }

  #forget(): void {
    this.#paper.value = this.choice.value = this.spoiled.value = undefined;
    this.forgetful.value = false;
    // Reading it drops the copy that it holds of the paper and its bits.
    this.#marked.peek();
  }
}
