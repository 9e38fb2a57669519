// The lines of one meeting or field visit: those the hub has, and those that wait here until it says that it has them.
import { fetchPatiently } from "./bundle/fetching.js";
import { everything, forget, write } from "./bundle/unsent-store.js";

const PATIENCE_MS = 15_000;
const RETRY_MS = 3000;

export const newKey = () => [...crypto.getRandomValues(new Uint8Array(12))].map((byte) => byte.toString(16).padStart(2, "0")).join("");

export class Outbox {
  fields = ["key", "revision", "text", "body", "field", "same", "removed"];
  path = location.pathname;
  waiting = new Map();
  link = ""; // or why nothing can be sent: "away", "signed_out"
  refusal = ""; // the hub's own words, if the user is signed in but has lost the right
  token = "";
  stored = true; // false: what waits lives only as long as the page
  saved = false;
  #running = null;
  #retry;

  /** `sent` is null in the copy of the page, until the hub answers. */
  constructor(meeting, sent, changed) {
    Object.assign(this, { meeting, sent, changed });
    addEventListener("online", () => this.flush());
    addEventListener("focus", () => this.flush());
  }

  /** Takes up what an earlier visit has left, and returns its draft. */
  async open() {
    const own = (await everything().catch(() => this.#unstored([]))).filter((one) => one.meeting === this.meeting);
    const lines = own.filter((one) => one.key).sort((one, other) => one.order - other.order);
    for (const line of lines) this.waiting.set(line.key, line);
    return own.find((one) => !one.key);
  }

  /** All lines in their order, each as it was last typed. */
  get lines() {
    const all = new Map((this.sent ?? []).map((line) => [line.key, line]));
    for (const line of this.waiting.values()) all.set(line.key, { ...all.get(line.key), ...line, waits: true });
    return [...all.values()].filter((line) => !line.removed || line.refused);
  }

  /** Queues a line, and stores the draft that follows it in the same step. */
  put(line, draft) {
    const now = Date.now();
    const revision = Math.max(now, (line.revision ?? 0) + 1);
    const last = Math.max(now, ...[...this.waiting.values()].map((one) => one.order + 1));
    const order = this.waiting.get(line.key)?.order ?? last;
    const { key, guess } = line;
    const said = Object.fromEntries(this.fields.map((name) => [name, line[name]]));
    const record = { ...said, meeting: this.meeting, page: this.path, revision, order, guess, known: Boolean(line.id || line.known) };
    this.waiting.set(key, record);
    this.#write({ [this.#slot(key)]: record, ...this.#draft(draft) });
    this.flush();
    return record;
  }

  keepDraft(draft) {
    return this.#write(this.#draft(draft));
  }

  drop(key) {
    this.waiting.delete(key);
    this.#write({ [this.#slot(key)]: null });
    this.token = ""; // so that the line is read as the hub has it
    this.flush();
  }

  /** Sends what waits, in order and one at a time. */
  flush() {
    clearTimeout(this.#retry);
    this.#running ??= this.#run();
    return this.#running;
  }

  /** Returns how a question travels; without fields it only reads. */
  packed(what, fields) {
    return { address: `${this.path}/${what}`, body: fields && new URLSearchParams(fields), patience: PATIENCE_MS };
  }

  /** Resolves to the hub's JSON; rejects with the `link` where the hub was not reached. */
  async ask(what, fields) {
    const { address, body, patience } = this.packed(what, fields && { ...fields, token: this.token });
    const answer = await fetchPatiently(address, { method: body ? "POST" : "GET", body, redirect: "manual" }, patience);
    this.refusal = decodeURIComponent((answer.status === 403 && answer.headers.get("x-form-refusal")) || "");
    if (answer.status < 500 && answer.headers.get("content-type") === "application/json") return answer.json();
    throw answer.type === "opaqueredirect" || [400, 403, 404, 409].includes(answer.status) ? "signed_out" : "away";
  }

  async #run() {
    try {
      await (this.token ? null : this.#greet());
      for (let line = this.#next(); line; line = this.#next()) await this.#send(line);
    } catch (why) {
      Object.assign(this, { token: "", link: why === "signed_out" ? why : "away" });
      this.#retry = setTimeout(() => this.flush(), RETRY_MS);
    }
    this.#running = null;
    this.changed();
  }

  #next() {
    return [...this.waiting.values()].find((line) => !line.refused);
  }

  async #greet() {
    const { lines, token, refused } = await this.ask("lines");
    if (refused) throw "away";
    const before = new Map((this.sent ?? []).map((line) => [line.key, line]));
    Object.assign(this, { sent: lines.map((line) => ({ ...before.get(line.key), ...line })), token, link: "" });
    this.changed();
  }

  async #send(line) {
    const { line: saved, refused, note } = await this.ask("lines", Object.fromEntries(this.fields.map((name) => [name, line[name] || ""])));
    if (refused) return void Object.assign(line, { refused });
    const at = this.sent.findIndex((one) => one.key === line.key);
    this.sent.splice(at < 0 ? this.sent.length : at, 1, ...(saved ? [{ ...saved, note }] : []));
    await forget(this.#slot(line.key), line.revision).catch(() => this.#unstored());
    if (this.waiting.get(line.key) === line) this.waiting.delete(line.key);
    this.saved = true;
    this.changed();
  }

  #slot(key) {
    return `${this.meeting}/${key}`;
  }

  #draft(draft) {
    return { [this.#slot("")]: draft && { ...draft, meeting: this.meeting, page: this.path } };
  }

  #write(slots) {
    return write(slots).catch(() => this.#unstored());
  }

  #unstored(instead) {
    this.stored = false;
    this.changed();
    return instead;
  }
}
