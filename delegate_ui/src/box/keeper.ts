/** A committee member's device: it makes, uses and wipes the key. Each step follows from the hub's view and the storage. */

import { computed, signal } from "@preact/signals";
import { Trustee } from "../../../hub/client/box/trustee.ts";
import { Forgetful } from "../../../hub/client/box/vault.ts";
import type { Command, SealingShape } from "../../../hub/client/protocol.ts";
import { failureIn, goOn, insist, rest, whenLinked, whenever } from "./chores.ts";
import { type Device, type Mishap, type Poll, pollOf } from "./device.ts";
import { type Known, dutyOf, isMade } from "./duty.ts";
import { Scrutiny } from "./scrutiny.ts";

const AGAIN_MS = 1000;
const UNDECIDED: ReadonlySet<string> = new Set(["open", "counting", "closed"]);

type Step = (sealing: SealingShape, over: AbortSignal) => Command | undefined | Promise<Command | undefined>;

export class Keeper {
  readonly scrutiny = signal<Scrutiny | undefined>(undefined);
  readonly mishap = signal<Mishap | undefined>(undefined);
  /** A press is being worked on. */
  readonly busy = signal(false);
  /** Both are nothing for whoever is no member. */
  readonly known = computed(() => this.#known());
  readonly duty = computed(() => this.known.value && dutyOf(this.known.value));
  readonly #device: Device;
  readonly #trustee: Trustee;
  /** Where the ids of the sealings are kept whose key this device has made, and has wiped. */
  readonly #notes: { readonly made: string; readonly erased: string };
  readonly #sealing = computed(() => this.#device.live.parts.box.value?.sealing);
  readonly #me = computed(() => this.#sealing.value?.members[this.#device.person]);
  readonly #holds = computed(() => this.#me.value !== undefined && this.#sealing.value !== undefined && this.#trustee.holds(this.#sealing.value));

  /** Ballots are checked only while the member's own ballot leaves the processor `free`. */
  constructor(device: Device, free: () => boolean) {
    const { memory, session, person } = (this.#device = device);
    this.#trustee = new Trustee(memory, session, person);
    this.#notes = { made: `nghitruong.box.made.${session}.${person}`, erased: `nghitruong.box.erased.${session}.${person}` };
    whenever(device, () => this.duty.value, () => { this.mishap.value = undefined; });
    whenever(device, () => this.#isSpent() && this.#sealing.value?.id, () => this.#wipe());
    whenever(device, () => this.#holds.value && this.#poll?.box.election, (over) => this.#scrutinize(over, free));
    this.#byItself(() => this.duty.value === "dealing" && !this.#me.value?.dealing, (sealing) => orRejecting(sealing, () => this.#trustee.deal(sealing)));
    this.#byItself(({ sealing }) => this.duty.value === "dealing" && sealing.stage === "confirming", (sealing, over) => this.#receive(sealing, over));
    this.#byItself(({ objection, poll }) => objection !== undefined && !poll?.box.objections[person], () => this.#objection());
    this.#byItself(({ sealing, erased }) => erased && sealing.stage === "discharged" && this.mayReport, ({ id }) => ({ do: "WipeKey", sealing: id }));
  }

  /** Whether the hub still takes word of a key that is gone. */
  get mayReport(): boolean {
    return this.#me.value?.wiped === false && this.#device.live.parts.session.value?.stage !== "closed";
  }

  create(): Promise<void> {
    return this.#pressed((sealing) => {
      this.#device.memory.set(this.#notes.made, sealing.id);
      return this.#trustee.pledge(sealing);
    });
  }

  confirm(): Promise<void> {
    return this.#pressed((sealing) => this.#trustee.confirm(sealing));
  }

  open(): Promise<void> {
    return this.#pressed(() => this.scrutiny.value?.turn());
  }

  /** "Không khớp": the fingerprint during the sealing, the box afterwards. */
  differ(): Promise<void> {
    return this.#pressed(({ id, stage }) => (stage === "sealed" ? this.#objection() : { do: "RejectSealing", sealing: id, fault: "fingerprint" }));
  }

  reportLost(): Promise<void> {
    return this.#pressed((sealing) =>
      (isMade(sealing) ? { do: "WipeKey", sealing: sealing.id } : { do: "RejectSealing", sealing: sealing.id, fault: "device" }));
  }

  /** A counted vote may still wait for its declaration when the next sealing begins; it is not of these keys. */
  get #poll(): Poll | undefined {
    const poll = pollOf(this.#device.live);
    if (poll === undefined || !UNDECIDED.has(poll.vote.stage) || this.#sealing.value?.stage !== "sealed") return undefined;
    return poll.vote.stage === "closed" && poll.box.fingerprint !== this.#sealing.value.fingerprint ? undefined : poll;
  }

  #known(): Known | undefined {
    const [{ person, memory }, sealing, holds, scrutiny] = [this.#device, this.#sealing.value, this.#holds.value, this.scrutiny.value];
    return this.#me.value && sealing && {
      person, sealing, holds, poll: this.#poll, erased: memory.get(this.#notes.erased) === sealing.id,
      fingerprint: holds ? this.#trustee.fingerprint : undefined, code: scrutiny?.code.value, objection: scrutiny?.objection.value,
    };
  }

  /** Ids rise with the journal: a hub that lags and shows an older sealing costs nobody a key. */
  #isSpent(): boolean {
    const sealing = this.#sealing.value;
    if (sealing === undefined) return false;
    if (this.#holds.value) return sealing.stage === "discharged" || sealing.stage === "broken" || this.#me.value?.wiped === true;
    return Number(sealing.id) > Number(this.#device.memory.get(this.#notes.made) ?? Infinity);
  }

  #wipe(): void {
    const erased = this.#holds.value ? this.#sealing.value?.id : undefined;
    this.#trustee.wipe();
    this.#device.memory.set(this.#notes.made, undefined);
    this.#device.memory.set(this.#notes.erased, erased);
  }

  async #receive(sealing: SealingShape, over: AbortSignal): Promise<Command | undefined> {
    for (;;) {
      const envelopes = await this.#device.fetch(`envelopes/${sealing.id}`);
      goOn(over);
      if (envelopes?.length === sealing.order.length) return orRejecting(sealing, () => void this.#trustee.receive(sealing, envelopes));
      await rest(this.#device, AGAIN_MS, over);
    }
  }

  async #scrutinize(over: AbortSignal, free: () => boolean): Promise<void> {
    const scrutiny = (this.scrutiny.value = new Scrutiny(this.#device, this.#trustee, over));
    over.addEventListener("abort", () => { this.scrutiny.value = undefined; });
    if (this.#poll) await scrutiny.run(this.#poll, free);
  }

  #objection(): Command | undefined {
    return this.#poll && { do: "ObjectToBox", vote: this.#poll.vote.id, objection: this.scrutiny.value?.objection.value ?? "other_box" };
  }

  #byItself(due: (known: Known) => boolean, step: Step): void {
    whenLinked(this.#device, () => this.known.value && due(this.known.value) && this.known.value.sealing.id, async (over) => {
      const command = await this.#take(step, over);
      if (command) this.mishap.value = await insist(this.#device, command, over);
    });
  }

  async #pressed(step: Step): Promise<void> {
    if (this.busy.value) return;
    this.busy.value = true;
    try {
      const command = await this.#take(step, this.#device.gone);
      if (command) this.mishap.value = failureIn(await this.#device.live.ask(command));
    } finally {
      this.busy.value = false;
    }
  }

  async #take(step: Step, over: AbortSignal): Promise<Command | undefined> {
    this.mishap.value = undefined;
    try {
      return this.#sealing.value && (await step(this.#sealing.value, over));
    } catch (error) {
      if (!(error instanceof Forgetful)) throw error;
      this.mishap.value = "storage";
      return undefined;
    }
  }
}

/** A step of the sealing that cannot be taken ends it, so that the room does not wait. */
function orRejecting({ id }: SealingShape, step: () => Command | undefined): Command | undefined {
  try {
    return step();
  } catch (error) {
    return { do: "RejectSealing", sealing: id, fault: error instanceof Forgetful ? "device" : "false_key" };
  }
}
