// What this phone has sent or still keeps: the list on the first page, the waiting report and the receipt.
"use strict";
self.NtSent = (() => {
  const { $, say, tell, list, stored } = NtView;
  const WITH_STATE = 5, FIRST_PAUSE_MS = 5000, LONGEST_PAUSE_MS = 120000, RECEIPT_MS = 86400000, RECENT_MS = 30 * RECEIPT_MS;
  const parts = new Map();
  let records = [], sending = null, busy = false, again = false, why = "", pause = FIRST_PAUSE_MS, timer, askedForLetters = false;

  const reports = () => [].concat(stored("nt-reports")).filter((it) => it && it.code);
  const load = (photos) => say(photos.length ? "load" : "no_photo", { count: photos.length, size: Math.ceil(photos.reduce((sum, it) => sum + it.byteLength, 1) / 1000) });

  /** A receipt is dropped only once its code and key are on the phone's list. */
  async function read() {
    records = await NtOutbox.all();
    for (const { receipt, fields: { key }, at } of records.filter((it) => it.receipt)) {
      const listed = () => reports().some((it) => it.code === receipt.code);
      if (!listed()) stored("nt-reports", [{ code: receipt.code, key, title: receipt.title, at }, ...reports()]);
      else if (Date.now() - at > RECEIPT_MS && location.hash !== `#${at}`) await NtOutbox.drop(key);
    }
    NtSent.onchange();
  }

  /** A mark or a figure is taken from the page that its link opens, so the two agree. */
  function partOf(path, selector) {
    if (!parts.has(path)) parts.set(path, fetch(path, { credentials: "same-origin" })
      .then((it) => it.text()).then((html) => new DOMParser().parseFromString(html, "text/html").querySelector(selector))
      .catch(() => void parts.delete(path)));
    return parts.get(path);
  }

  /** Counts the cases of the commune that this phone last reported from. */
  async function drawAround() {
    const commune = stored("nt-commune"), link = $("ways").querySelector("a"), path = `/feedback/nearby?commune=${commune}`;
    const sum = commune && await partOf(path, "[data-brief]");
    if (!sum) return;
    link.href = path;
    link.querySelector("small").textContent = sum.dataset.brief;
  }

  /** A report that became a letter leaves the list of a phone that may be shared. Its code still opens it here. */
  async function unlistLetters() {
    askedForLetters = true;
    if (!reports().length) return;
    const body = new URLSearchParams();
    body.set("listed", reports().map((it) => `${it.code}:${it.key}`).join(" "));
    const codes = await (await fetch("/sent", { method: "POST", body, credentials: "same-origin" })).json();
    if (!codes.length) return;
    stored("nt-reports", reports().map((it) => (codes.includes(it.code) ? { code: it.code, key: it.key, unlisted: true } : it)));
    drawList();
  }

  function drawList() {
    if (!askedForLetters) unlistLetters().catch(() => {}); // without a network, the list stays as it is
    list("mine", [...records.filter((it) => !it.receipt), ...reports().filter((it) => !it.unlisted)], (part, it, at) => {
      const note = part("small");
      part("a").href = it.code ? `/feedback/${it.code}` : `#${it.at}`;
      part("b").textContent = it.title;
      note.textContent = it.code ? it.code.replace(/../g, "$& ") : say("not_sent");
      note.classList.toggle("red", !it.code);
      if (it.code && at < WITH_STATE) partOf(`/feedback/${it.code}`, ".st").then((mark) => mark && note.replaceWith(document.importNode(mark, true)));
    });
  }

  /** Lists this phone's recent reports of a kind. The portal is not asked, so it learns of no link between them. */
  function drawSameKind(name, key) {
    const mine = [...records.filter((it) => !it.receipt && it.fields.key !== key), ...reports()];
    const same = mine.filter((it) => name && !it.unlisted && Date.now() - it.at < RECENT_MS && it.title.startsWith(name));
    list("sent-before", same.slice(0, 3), (part, it) => {
      part("a").href = it.code ? `/feedback/${it.code}` : `#${it.at}`;
      part("a").textContent = `${it.title} · ${new Date(it.at).toLocaleDateString(document.documentElement.lang)}`;
    });
  }

  function drawKept(record) {
    const { fields, title } = record, active = sending === fields.key;
    const time = new Date(record.at).toLocaleString(document.documentElement.lang, { hour: "2-digit", minute: "2-digit", day: "numeric", month: "numeric" });
    tell("kept-state", say(active ? "sending" : "not_sent"));
    tell("kept-title", title);
    tell("kept-facts", `${load(record.photos)} · ${say("written_at", { time })}`);
    tell("kept-why", record.refusal || why);
    tell("kept-how", !record.refusal && say(NtOutbox.lasts(fields.key) ? "kept" : "not_kept"));
    $("edit").disabled = $("retry").disabled = $("discard").disabled = active;
    const text = [title, fields.landmark, fields.lat && `${fields.lat},${fields.lon}`, fields.said].filter(Boolean).join(". ");
    if ($("text")) $("text").href = `sms:${$("text").dataset.number}?body=${encodeURIComponent(text)}`;
    $("edit").onclick = () => NtSent.onedit(record);
    $("retry").onclick = () => NtOutbox.put(Object.assign(record, { refusal: "" })).then(flush);
    $("discard").onclick = () => confirm(say("discard_sure")) && NtOutbox.drop(fields.key).then(read);
  }

  function drawReceipt({ receipt }) {
    if ($("receipt").dataset.code === receipt.code) return;
    $("receipt").dataset.code = receipt.code;
    $("receipt").innerHTML = receipt.html; // drawn and escaped by the portal
    const remembered = reports().some((it) => it.code === receipt.code);
    $("remembered").hidden = !remembered;
    $("own-link").hidden = remembered;
  }

  /** Draws the report that an address names, and returns the name of its screen. */
  function draw(name) {
    const record = records.find((it) => String(it.at) === name);
    if (!record) drawList();
    else if (record.receipt) drawReceipt(record);
    else drawKept(record);
    return !record ? "start" : record.receipt ? "receipt" : "kept";
  }

  async function sendAll() {
    for (const record of (await NtOutbox.all()).filter((it) => NtOutbox.waits(it) && !NtSent.edited(it))) {
      sending = record.fields.key;
      await read();
      why = await NtOutbox.send(record);
      if (why !== null) return false;
    }
    return true;
  }

  async function flush() {
    again = busy;
    if (busy) return;
    busy = true;
    clearTimeout(timer);
    const done = await sendAll();
    sending = null;
    await read();
    busy = false;
    pause = done ? FIRST_PAUSE_MS : Math.min(2 * pause, LONGEST_PAUSE_MS);
    if (again || !done) timer = setTimeout(flush, again ? 0 : why ? LONGEST_PAUSE_MS : pause);
    if (!done && navigator.serviceWorker) navigator.serviceWorker.ready.then((it) => it.sync.register("reports")).catch(() => {});
  }

  return { read, flush, draw, drawAround, drawSameKind, load, has: (code) => reports().some((it) => it.code === code), unsent: () => records.filter((it) => !it.receipt).length };
})();
