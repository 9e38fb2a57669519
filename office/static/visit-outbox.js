// One person's notes and photos of a field visit, and what this device tells the office about them.
import { newKey, Outbox } from "./typing-outbox.js";
import { everything, write } from "./bundle/unsent-store.js";

const PHOTO_MS = 180_000; // a few hundred kilobytes, on one bar of signal
let device;

/** The name lives with the notes: a browser that has lost them is another device. */
async function deviceName() {
  const known = (await everything()).find((one) => one.slot === "device")?.name;
  const name = known ?? newKey();
  if (!known) await write({ device: { name } });
  return name;
}

export class VisitOutbox extends Outbox {
  fields = ["key", "revision", "text", "site", "kind", "at", "removed", "bytes"];
  drafted = false;
  #told = null;
  #telling = Promise.resolve();

  constructor(path, person, sent, changed) {
    super(`${path}/${person}`, sent, changed);
    Object.assign(this, { path, person });
  }

  /** Every question names the writer, so that nothing is sent under the next person's sign-in. */
  packed(what, fields) {
    const { bytes, ...said } = fields ?? {};
    const plain = super.packed(`${what}?${new URLSearchParams({ person: this.person })}`, fields && said);
    if (!bytes || said.removed) return plain;
    const body = new FormData();
    for (const [name, value] of Object.entries(said)) body.append(name, value);
    body.append("photo", new Blob([bytes], { type: "image/jpeg" }), "photo.jpg");
    return { ...plain, body, patience: PHOTO_MS };
  }

  /** Says how much is still here, if that has changed. Resolves to whether the hub knows. */
  report(finished = "") {
    this.#telling = this.#telling.then(() => this.#report(finished)).catch(() => false);
    return this.#telling;
  }

  async #report(finished) {
    device ??= deviceName().catch(() => "0");
    const said = { device: await device, waiting: this.waiting.size + Number(this.drafted), finished };
    if (!this.token) return false;
    if (this.#told === JSON.stringify(said)) return true;
    const { refused } = await this.ask("device", said);
    if (!refused) this.#told = JSON.stringify(said);
    return !refused;
  }
}
