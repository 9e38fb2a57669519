/** My trackers, and what this device has found out about each. */

import { type ReadonlySignal, computed } from "@preact/signals";
import { type Election, boxCode } from "../../../hub/client/box/election.ts";
import { hex } from "../../../hub/client/box/group.ts";
import type { Receipt, Wallet } from "../../../hub/client/box/wallet.ts";
import { whenever } from "./chores.ts";
import { type Device, pollOf } from "./device.ts";

const FINDINGS = ["acknowledged", "listed", "dropped", "never_in", "false_list"] as const;
export type Finding = (typeof FINDINGS)[number];

export const isAlarming = (finding: Finding | undefined): finding is "dropped" | "false_list" => finding === "dropped" || finding === "false_list";

export class Receipts {
  /** Of the vote before the room. */
  readonly current = computed(() => this.#current());
  readonly finding = computed(() => this.#finding());
  readonly #device: Device;
  readonly #wallet: Wallet;
  readonly #election: ReadonlySignal<Election | undefined>;
  #last: Receipt | undefined;

  constructor(device: Device, wallet: Wallet, election: ReadonlySignal<Election | undefined>) {
    [this.#device, this.#wallet, this.#election] = [device, wallet, election];
    // Kept, because a hub that drops a ballot would also deny having acknowledged it.
    whenever(device, () => this.finding.value && `${this.current.value?.tracker} ${this.finding.value}`, () => {
      if (this.current.value) device.memory.set(keyOf(this.current.value), this.finding.value);
    });
  }

  of(vote: string): Receipt | undefined {
    if (this.current.value?.vote === vote) return this.current.value;
    const election = this.#device.live.parts.box.value?.past[vote];
    return election === undefined ? undefined : this.#wallet.receipt(election);
  }

  about(receipt: Receipt): Finding | undefined {
    return receipt.tracker === this.current.value?.tracker ? this.finding.value : this.#kept(receipt);
  }

  #kept(receipt: Receipt): Finding | undefined {
    const kept = this.#device.memory.get(keyOf(receipt));
    return FINDINGS.find((one) => one === kept);
  }

  /** Another manifest under the same vote does not make the receipt go away. */
  #current(): Receipt | undefined {
    const box = pollOf(this.#device.live)?.box;
    if (box && this.#last?.vote !== box.vote) this.#last = this.#wallet.receipt(box.election);
    return box && this.#last;
  }

  #finding(): Finding | undefined {
    const { live } = this.#device;
    const [receipt, poll, mine] = [this.current.value, pollOf(live), live.ballot.value];
    if (receipt === undefined || poll === undefined || poll.vote.stage === "annulled") return undefined;
    const [{ trackers, code }, election, kept] = [poll.box, this.#election.value, this.#kept(receipt)];
    const acknowledged = (mine.vote === receipt.vote && mine.recorded !== undefined) || (kept ?? "never_in") !== "never_in";
    if (trackers === undefined) return kept ?? (acknowledged ? "acknowledged" : undefined);
    if (election === undefined || hex(election.id) !== receipt.election || boxCode(election, trackers) !== code) return "false_list";
    if (trackers.includes(receipt.tracker)) return "listed";
    return acknowledged ? "dropped" : "never_in";
  }
}

const keyOf = ({ tracker }: Receipt): string => `nghitruong.box.found.${tracker}`;
