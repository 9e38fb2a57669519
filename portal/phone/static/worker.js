// Opens the form without a network, and sends kept reports when no page is open. The page fills the cache.
"use strict";
importScripts("outbox.js");
const PATIENCE_MS = 4000;

const kept = (path) => caches.match(path, { cacheName: "nt-form", ignoreVary: true }).catch(() => null);

async function form(request) {
  const fresh = fetch(request), old = await kept("/feedback");
  if (!old) return fresh;
  const late = new Promise((resolve) => setTimeout(resolve, PATIENCE_MS, old));
  return Promise.race([fresh.then((it) => (it.status < 500 ? it : old), () => old), late]);
}

async function sendAll() {
  for (const record of (await NtOutbox.all()).filter(NtOutbox.waits)) {
    if (await NtOutbox.send(record) !== null) throw new Error("not sent"); // the browser tries again
  }
}

self.addEventListener("install", () => self.skipWaiting());
self.addEventListener("sync", (event) => event.waitUntil(sendAll()));
self.addEventListener("fetch", (event) => {
  const { request } = event, { pathname } = new URL(request.url);
  if (request.mode === "navigate" && pathname === "/feedback") event.respondWith(form(request));
  else if (pathname.startsWith("/static/")) event.respondWith(kept(request.url).then((it) => it || fetch(request)));
});
