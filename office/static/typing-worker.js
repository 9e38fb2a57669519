// Opens a typing page while the hub is away. typing-copy.js fills the caches; nothing is stored here.

const PATIENCE_MS = 4000;
let away = false; // then the page's files need not each wait for the hub

async function answer(request) {
  const page = request.mode === "navigate";
  const kept = await caches.match(request.url, { ignoreSearch: page, ignoreVary: true });
  if (kept && away && !page) return kept;
  const asked = fetch(request);
  if (!kept) return asked;
  const late = new Promise((resolve) => setTimeout(resolve, PATIENCE_MS));
  const fresh = await Promise.race([asked.catch(() => {}), late]);
  // A sign-in that has run out leads to the door; the copy lets the typist go on, and says so.
  const usable = fresh && fresh.status < 500 && fresh.type !== "opaqueredirect";
  if (page) away = !usable;
  return usable ? fresh : kept;
}

addEventListener("install", () => self.skipWaiting());
addEventListener("activate", (event) => event.waitUntil(self.clients.claim()));
addEventListener("fetch", (event) => {
  const { method, mode, url, cache } = event.request;
  const wanted = mode === "navigate" || new URL(url).pathname.startsWith("/static/");
  if (method === "GET" && wanted && (mode === "navigate" || cache !== "no-store")) event.respondWith(answer(event.request));
});
