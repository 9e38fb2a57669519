// Opens the reporter's own page with the key from this phone or from a link. The key is posted and leaves the address at once.
// It keeps to ES2017, as the scripts for reporting do.
"use strict";
(() => {
  const KEPT = "nt-reports", SENDING_MS = 90000, PROVING_MS = 10000;
  const told = document.currentScript.dataset, $ = (id) => document.getElementById(id);
  const after = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
  let photo = null, proof = null, pressed = null, busy = false;

  function reports() {
    try {
      return JSON.parse(localStorage.getItem(KEPT)).filter((it) => it && it.code);
    } catch (none) {
      return [];
    }
  }

  /** A follower's key never takes the place of the key that decides. */
  function keep({ code, key, title, decides }) {
    const all = reports(), known = all.find((it) => it.code === code);
    if (!known) all.unshift({ code, key, title });
    else if (decides !== undefined) known.key = key;
    try {
      localStorage.setItem(KEPT, JSON.stringify(all));
    } catch (refused) { /* the link in the message still works */ }
  }

  function complain(words) {
    const line = $("complaint") || Object.assign(document.createElement("p"), { id: "complaint", className: "told" });
    line.setAttribute("role", "alert");
    line.textContent = words;
    document.querySelector("main").prepend(line);
    scrollTo(0, 0);
  }

  /** Without an answer the page stays as it is, with all that was typed. */
  async function post(url, body) {
    const asked = fetch(url, { method: "POST", body, credentials: "same-origin" }).then((it) => it.text());
    const page = new DOMParser().parseFromString(await Promise.race([asked, after(SENDING_MS).then(() => "")]), "text/html");
    if (!page.querySelector("main.bd")) throw new Error("no page of ours");
    document.title = page.title;
    document.body.replaceWith(page.body);
    photo = null;
    settle();
    const heading = document.querySelector("[role=alert], [role=status], h1");
    heading.tabIndex = -1;
    heading.focus();
    scrollTo(0, 0);
  }

  function settle() {
    const shown = $("case");
    if (!shown || !shown.dataset.key) return;
    keep(shown.dataset);
    history.replaceState(null, "", `/feedback/${shown.dataset.code}`);
  }

  async function bodyOf(form) {
    const body = new FormData(form);
    if (pressed && pressed.form === form && pressed.name) body.set(pressed.name, pressed.value);
    const shrunk = form.elements.photo && await photo;
    if (shrunk) body.set("photo", await shrunk.jpeg(), "photo.jpg");
    const proved = proof && await Promise.race([proof, after(PROVING_MS)]);
    Object.entries(proved || {}).forEach(([name, value]) => body.set(name, value));
    return body;
  }

  async function send(event) {
    const form = event.target, key = pressed;
    if (form.method !== "post" || form.id === "look-up" || "leaves" in form.dataset) return;
    event.preventDefault();
    if (busy) return;
    busy = true;
    if (key) key.disabled = true;
    await bodyOf(form).then((body) => post(form.getAttribute("action"), body)).catch(() => complain(told.offline));
    if (key) key.disabled = false;
    busy = false;
  }

  async function shrink(field) {
    if (!self.NtPhoto) await new Promise((onload, onerror) => {
      document.head.appendChild(Object.assign(document.createElement("script"), { onload, onerror, src: told.photo }));
    });
    const opened = await NtPhoto.open(field.files[0]);
    $("no-preview").hidden = Boolean(opened.canvas);
    if (!opened.canvas) return opened;
    opened.canvas.setAttribute("role", "img");
    opened.canvas.setAttribute("aria-label", field.dataset.about);
    $("shot").prepend(opened.canvas);
    $("shot").hidden = false;
    return opened;
  }

  function choose({ target: field }) {
    if (field.type !== "file") return;
    Array.from($("shot").querySelectorAll("canvas")).forEach((it) => it.remove());
    $("shot").hidden = $("no-preview").hidden = true;
    photo = field.files[0] && shrink(field).catch(() => {
      field.value = "";
      complain(self.NtPhoto ? field.dataset.unreadable : told.offline);
    });
  }

  function openOwn() {
    const shown = $("case"), linked = /^#k=(.+)/.exec(location.hash);
    if (!shown || (shown.dataset.key && !linked)) return settle();
    const known = reports().find((it) => it.code === shown.dataset.code), key = linked ? linked[1] : known && known.key;
    if (key) post(location.pathname, new URLSearchParams({ key })).catch(() => complain(told.offline));
  }

  function beginJoining(form) {
    const { code, work } = form.dataset, key = form.elements.key.value;
    if (reports().some((it) => it.code === code)) return location.replace(`/feedback/${code}`);
    proof = new Promise((resolve) => {
      self.addEventListener("proved", (event) => resolve(event.detail));
      const script = Object.assign(document.createElement("script"), { type: "module", src: work, id: "work", onerror: () => resolve(null) });
      script.dataset.key = key;
      if ("noModule" in script) document.head.appendChild(script);
      else resolve(null);
    });
  }

  document.documentElement.classList.add("scripted");
  document.addEventListener("click", (event) => { pressed = event.target.closest("button"); });
  document.addEventListener("submit", send);
  document.addEventListener("change", choose);
  self.addEventListener("hashchange", openOwn);
  if ($("join")) beginJoining($("join"));
  openOwn();
})();
