// The counter's block of codes, and the reports that wait here until the hub has them.
// Both belong to the clerk, like everything in the store.
import { newKey } from "./typing-outbox.js";
import { everything } from "./bundle/unsent-store.js";
import { VisitOutbox } from "./visit-outbox.js";

const LOW = 10;

export class CounterOutbox extends VisitOutbox {
  fields = ["key", "at", "code", "number", "same", "said", "commune", "village", "landmark", "kind", "phone", "telephone", "consents", "bytes"];
  block = { slips: [], days: [], skew: 0 };
  #turn = Promise.resolve();

  constructor(changed) {
    super(location.pathname, "counter", null, changed);
  }

  /** The hub's time, in milliseconds. */
  get now() {
    return Date.now() + this.block.skew;
  }

  due(kind) {
    return this.block.days.find(([ends]) => this.now < ends)?.[1][kind || "other"];
  }

  /** Runs one change of the block at a time, on what is stored: another tab may have used a code. */
  withBlock(work) {
    const turn = this.#turn.then(async () => {
      const stored = (await everything().catch(() => [])).find((one) => one.meeting === this.meeting && one.slips);
      if (stored && this.stored) this.block = stored;
      return work();
    });
    this.#turn = turn.catch(() => {});
    return turn;
  }

  async refill() {
    await this.withBlock(() => {});
    const { slips, days, now } = await this.ask("block", { more: this.block.slips.length < LOW ? "1" : "" });
    if (!slips) return;
    await this.withBlock(() => {
      this.block = { slips: [...this.block.slips, ...slips], days, skew: now - Date.now() };
      return this.keepDraft(this.block);
    });
  }

  /** Stores the report and uses up its code in one step. Resolves to the slip, or to nothing if no code is left. */
  take(said) {
    return this.withBlock(() => {
      const [slip, ...slips] = this.block.slips;
      if (!slip) return undefined;
      this.block = { ...this.block, slips };
      this.put({ ...said, key: newKey(), at: this.now, code: slip.code, number: slip.number }, this.block);
      return slip;
    });
  }
}
