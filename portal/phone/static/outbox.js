// Reports that wait to be sent, for the page and its service worker. Both may send one: its key makes one case.
// A record has `fields`, `photos`, `title` and `at`; later a `receipt` or a `refusal`.
"use strict";
self.NtOutbox = (() => {
  const STORE = "reports", STORING_MS = 5000, SENDING_MS = 120000;
  const unstored = new Map(); // where the browser refuses storage, a report lasts as long as its page
  const timed = (promise, ms) => Promise.race([promise, new Promise((resolve, reject) => setTimeout(reject, ms))]);

  function within(mode, work) {
    return timed(new Promise((resolve, reject) => {
      const opening = indexedDB.open("nghitruong.reports", 1);
      opening.onupgradeneeded = () => opening.result.createObjectStore(STORE, { keyPath: "fields.key" });
      opening.onerror = reject;
      opening.onsuccess = () => {
        const transaction = opening.result.transaction(STORE, mode, { durability: "strict" });
        const request = work(transaction.objectStore(STORE));
        transaction.oncomplete = () => resolve(request.result);
        transaction.onabort = reject;
        opening.result.close();
      };
    }), STORING_MS);
  }

  async function all() {
    const stored = await within("readonly", (store) => store.getAll()).catch(() => []);
    return [...stored.filter((it) => !unstored.has(it.fields.key)), ...unstored.values()].sort((a, b) => a.at - b.at);
  }

  function put(record) {
    const { key } = record.fields;
    return within("readwrite", (store) => store.put(record)).then(() => unstored.delete(key), () => unstored.set(key, record));
  }

  function drop(key) {
    unstored.delete(key);
    return within("readwrite", (store) => store.delete(key)).catch(() => {});
  }

  async function post({ fields, photos }, signal) {
    const body = new FormData();
    Object.keys(fields).forEach((name) => body.append(name, fields[name]));
    photos.forEach((bytes) => body.append("photo", new Blob([bytes], { type: "image/jpeg" }), "photo.jpg"));
    const answer = await fetch("/feedback/new", { method: "POST", body, signal, credentials: "same-origin", headers: { accept: "application/json" } });
    return { status: answer.status, said: await answer.json() };
  }

  /** Resolves to null once the office has taken or refused the report; else to why it must wait, which may be "". */
  async function send(record) {
    const stopper = self.AbortController ? new AbortController() : { abort() {} };
    const { status, said } = await timed(post(record, stopper.signal), SENDING_MS).catch(() => ({ said: {} }));
    stopper.abort();
    if (status === 200 && said.code) await put({ fields: { key: record.fields.key }, at: record.at, receipt: said });
    else if (said.message && status < 500 && status !== 429) await put(Object.assign(record, { refusal: said.message }));
    else return said.message || "";
    return null;
  }

  return { all, put, drop, send, waits: (it) => !it.receipt && !it.refusal, lasts: (key) => !unstored.has(key) };
})();
