/** A member's device fetches and checks the ballots of one vote as they arrive. */

import { signal } from "@preact/signals";
import { FEWEST_BALLOTS } from "../../../hub/client/box/limits.ts";
import { Objecting, type Trustee, admitting, compare } from "../../../hub/client/box/trustee.ts";
import type { Urn } from "../../../hub/client/box/urn.ts";
import type { Objection, TurnKey } from "../../../hub/client/protocol.ts";
import { goOn, rest, until, worked } from "./chores.ts";
import { type Device, type Poll, pollOf } from "./device.ts";

const AGAIN_MS = 1000;
/** While the vote is open, ballots are fetched a few at a time. */
const GATHER_MS = 300;

export const returnedIn = ({ vote, box }: Poll): number => box.trackers?.length ?? vote.pressed;

export class Scrutiny {
  readonly checked = signal(0);
  /** The last request brought nothing. That is the network's or a lagging hub's doing, and no objection. */
  readonly starved = signal(false);
  /** Of the closed box, from the ballots that were checked here. */
  readonly code = signal<string | undefined>(undefined);
  readonly objection = signal<Objection | undefined>(undefined);
  readonly #device: Device;
  readonly #trustee: Trustee;
  readonly #over: AbortSignal;
  #share: TurnKey | undefined;

  constructor(device: Device, trustee: Trustee, over: AbortSignal) {
    [this.#device, this.#trustee, this.#over] = [device, trustee, over];
  }

  async run(first: Poll, free: () => boolean): Promise<void> {
    const poll = (): Poll => pollOf(this.#device.live) ?? first;
    await this.#objecting(async () => {
      const urn = this.#trustee.urnFor(first.box, first.vote);
      for (;;) {
        await until(() => free() && (poll().box.trackers !== undefined || poll().vote.pressed > urn.trackers.size), this.#over);
        if (canCompare(urn, poll().box.trackers)) break;
        await this.#gather(urn, first, free);
        if (this.starved.value || !poll().box.trackers) await rest(this.#device, this.starved.value ? AGAIN_MS : GATHER_MS, this.#over);
      }
      if (this.#seen(first).some((one) => !poll().box.trackers?.includes(one))) throw new Objecting("ballot_dropped");
      const code = compare(urn, poll().box);
      // Worked out now, so that the room does not wait after the press. It leaves the device only then.
      if (urn.trackers.size >= FEWEST_BALLOTS) this.#share = await worked(this.#trustee.turning(urn, poll().box), this.#over);
      this.code.value = code;
    });
  }

  /** Nothing where the device objects, or the vote is over meanwhile. */
  turn(): Promise<TurnKey | undefined> {
    return this.#objecting(async () => {
      goOn(this.#over);
      if (this.#share && pollOf(this.#device.live)?.box.code !== this.code.value) throw new Objecting("other_box");
      return this.#share;
    });
  }

  async #gather(urn: Urn, poll: Poll, free: () => boolean): Promise<void> {
    const ballots = (await this.#device.fetch(`ballots/${poll.box.election}?have=${urn.have}`)) ?? [];
    goOn(this.#over);
    this.starved.value = ballots.length === 0;
    for (const ballot of ballots) {
      await worked(admitting(urn, ballot), this.#over, free);
      this.checked.value = urn.trackers.size;
    }
    this.#device.memory.set(this.#note, [poll.box.election, ...[...new Set([...this.#seen(poll), ...urn.trackers])].sort()].join());
  }

  /** The trackers that this device has seen in the box, also before a reload. Sorted: their order would tell whose they are. */
  #seen({ box }: Poll): readonly string[] {
    const [election, ...trackers] = this.#device.memory.get(this.#note)?.split(",") ?? [];
    return election === box.election ? trackers : [];
  }

  get #note(): string {
    return `nghitruong.box.seen.${this.#device.person}`;
  }

  async #objecting<T>(work: () => Promise<T>): Promise<T | undefined> {
    try {
      return await work();
    } catch (error) {
      if (error instanceof Objecting) this.objection.value = error.objection;
      else if (!this.#over.aborted) throw error;
      return undefined;
    }
  }
}

/** All that is listed has been checked, or something checked is not listed: further ballots would change nothing. */
function canCompare({ trackers }: Urn, listed: readonly string[] | undefined): boolean {
  if (listed === undefined) return false;
  return listed.every((one) => trackers.has(one)) || [...trackers].some((one) => !listed.includes(one));
}
