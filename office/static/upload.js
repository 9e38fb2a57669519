// The upload widget of files/parts.html: a tus client that waits for the network to come back.

const TUS = { "Tus-Resumable": "1.0.0" };
const PATIENCE = 120_000;
const PASSING = new Set([408, 409, 429, 500, 502, 503, 504]);

/** The server's last word on a file, for the person to read. */
class Refusal extends Error {}

/** What the server says of a failure that may pass. */
class Delay extends Error {}

function pause(milliseconds) {
  return new Promise((resolve) => {
    setTimeout(resolve, milliseconds);
    addEventListener("online", resolve, { once: true });
  });
}

/** Tells the server to forget an upload; one that it does not hear of expires. */
function discard(address) {
  if (address) fetch(address, { method: "DELETE", headers: TUS }).catch(() => {});
}

class Upload {
  constructor(widget, file, fields) {
    Object.assign(this, { widget, file, fields, words: widget.dataset, failures: 0 });
    this.row = widget.querySelector("template").content.firstElementChild.cloneNode(true);
    this.row.querySelector("b").textContent = file.name;
    this.row.querySelector("progress").ariaLabel = file.name;
    this.row.querySelector("button").addEventListener("click", () => this.request?.abort());
    widget.querySelector("[data-rows]").append(this.row);
  }

  /** Not `isConnected`: the page leaves the document while somebody else is signed in. */
  get isWanted() {
    return this.row.closest("body") !== null;
  }

  async run() {
    while (this.isWanted) {
      try {
        await this.send();
        this.row.remove();
        this.widget.querySelector(".sr").textContent = `${this.words.sent}: ${this.file.name}`;
        document.dispatchEvent(new Event("uploaded"));
      } catch (error) {
        if (error instanceof Refusal) return this.fail(error.message);
        this.say(error instanceof Delay ? error.message : this.words.offline);
        await pause(Math.min(500 * 2 ** this.failures++, 10_000));
      }
    }
  }

  async send() {
    if (!this.row.dataset.address) await this.create();
    let offset = await this.tus("HEAD");
    while (offset < this.file.size) {
      this.show(offset);
      const headers = { "Upload-Offset": offset, "Content-Type": "application/offset+octet-stream" };
      offset = await this.tus("PATCH", headers, await this.read(offset));
      this.failures = 0;
    }
  }

  async create() {
    const { name, size, lastModified: modified } = this.file;
    const body = new URLSearchParams({ token: this.words.token, ...this.fields, name, size, modified });
    const answer = await this.ask(this.words.action, { method: "POST", body });
    const address = answer.headers.get("Location");
    this.chunk = (await answer.json()).chunk;
    this.widget.querySelector(`[data-address="${address}"]`)?.remove();
    this.row.dataset.address = address;
  }

  async read(offset) {
    try {
      return await this.file.slice(offset, offset + this.chunk).arrayBuffer();
    } catch {
      throw new Refusal(this.words.unreadable);
    }
  }

  async tus(method, headers, body) {
    const answer = await this.ask(this.row.dataset.address, { method, headers: { ...TUS, ...headers }, body });
    return Number(answer.headers.get("Upload-Offset"));
  }

  async ask(address, options) {
    if (!this.isWanted) throw new Refusal();
    const request = new AbortController();
    this.request = request;
    setTimeout(() => request.abort(), PATIENCE);
    const answer = await fetch(address, { ...options, redirect: "manual", signal: request.signal });
    if (answer.ok) return answer;
    const said = answer.headers.get("Content-Type")?.startsWith("text/plain") ? await answer.text() : "";
    throw PASSING.has(answer.status) ? new Delay(said || this.words.failing) : new Refusal(said || this.words.expired);
  }

  show(offset) {
    const percent = Math.floor((100 * offset) / this.file.size);
    this.row.querySelector("progress").value = percent;
    this.row.querySelector("[data-percent]").textContent = `${percent}\u00a0%`;
    if (!this.failures) this.say(this.words.sending);
  }

  say(words) {
    const status = this.row.querySelector("[role=status]");
    if (status.textContent !== words) status.textContent = words;
  }

  fail(words) {
    this.say(words);
    this.row.querySelector("[role=status]").className = "failed";
    this.row.querySelector("button").textContent = this.words.dismiss;
    for (const part of this.row.querySelectorAll("progress, [data-percent]")) part.remove();
  }
}

function acceptDrops(widget, add) {
  const area = widget.closest(".pn") ?? widget;
  for (const name of ["dragover", "dragleave", "drop"]) {
    area.addEventListener(name, (event) => {
      event.preventDefault();
      area.classList.toggle("drop-here", name === "dragover");
      if (name === "drop") add(event.dataTransfer.files);
    });
  }
}

function offerChoice(widget, add) {
  const input = widget.querySelector("input[type=file]");
  widget.querySelector("[data-choose]").addEventListener("click", () => input.click());
  input.addEventListener("change", () => {
    add(input.files);
    input.value = "";
  });
  acceptDrops(widget, add);
}

for (const widget of document.querySelectorAll(".upload")) {
  let queue = Promise.resolve(); // one file at a time leaves the network to the hall
  const send = (file, fields) => {
    const upload = new Upload(widget, file, fields);
    queue = queue.then(() => upload.run());
  };
  // A page that chooses files in its own way hands each over, with further fields for its form.
  widget.addEventListener("send", ({ detail }) => send(detail.file, detail.fields));
  const sendAll = (files) => {
    const ticked = widget.closest("[data-upload-ticks]")?.querySelectorAll("[name=tick]:checked") ?? [];
    const tick = [...ticked].map((box) => box.value).join(" ");
    const fields = widget.dataset.purpose && files.length === 1 ? { purpose: widget.dataset.purpose, tick } : {};
    for (const file of files) send(file, fields);
  };
  if (widget.querySelector("[data-choose]")) offerChoice(widget, sendAll);
  widget.querySelector("[data-rows]").addEventListener("click", (event) => {
    const row = event.target.closest("button")?.closest(".job");
    if (!row) return;
    discard(row.dataset.address);
    row.remove();
    (widget.querySelector("[data-choose]") ?? document.querySelector("main")).focus();
  });
}

addEventListener("beforeunload", (event) => {
  if (document.querySelector(".upload progress")) event.preventDefault();
});
