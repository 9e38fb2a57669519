// The tablet's service worker; the hub puts `OFFLINE` before this text.
// It stores the offline page with its files and nothing else: no live screen, no answer about a person or a vote.

const PREFIX = "nghitruong-offline-";
const CACHE = PREFIX + OFFLINE.build;
/** A delegate types the hub's bare address as often as they open the tablet's own. */
const WAYS_IN = ["/", "/tablet"];
const PATIENCE_MS = 5000;
/** After the offline page has heard from the hub: a slow line must not lead back there again and again. */
const RETURNING_MS = 60_000;

async function install() {
  await (await caches.open(CACHE)).addAll([OFFLINE.page, ...OFFLINE.files]);
  await self.skipWaiting();
}

async function dropOtherBuilds() {
  const others = (await caches.keys()).filter((name) => name.startsWith(PREFIX) && name !== CACHE);
  await Promise.all(others.map((name) => caches.delete(name)));
}

const stored = (path) => caches.match(path, { cacheName: CACHE, ignoreVary: true });

/** The hub's own answer, a redirect to the sign-in included. A proxy answers 502 for a hub that is off. */
async function liveOrOffline(request, patience) {
  const asked = fetch(request);
  const late = new Promise((resolve) => setTimeout(resolve, patience));
  const answer = await Promise.race([asked.catch(() => undefined), late]);
  if (answer !== undefined && answer.status < 500) return answer;
  return (await stored(OFFLINE.page)) ?? asked;
}

self.addEventListener("install", (event) => event.waitUntil(install()));
self.addEventListener("activate", (event) => event.waitUntil(dropOtherBuilds()));
self.addEventListener("fetch", (event) => {
  const { request } = event;
  const { pathname, searchParams } = new URL(request.url);
  if (request.method !== "GET") return;
  if (request.mode === "navigate" && WAYS_IN.includes(pathname)) {
    event.respondWith(liveOrOffline(request, searchParams.has("returning") ? RETURNING_MS : PATIENCE_MS));
  } else if (OFFLINE.files.includes(pathname)) {
    // Their names change with their content.
    event.respondWith(stored(pathname).then((found) => found ?? fetch(request)));
  }
});
