// The copy of a typing page that opens without a network. It holds no petition, no note and no token.

import { fetchPatiently } from "./bundle/fetching.js";

const SCOPE = location.pathname.replace(/[^/]*$/, "");
const { copies = "typing", alone } = document.getElementById("typing").dataset;
const RULED = alone === undefined ? SCOPE : location.pathname; // a page may share its folder with others
const PREFIX = `nghitruong.${copies}.`;
const NAME = PREFIX + location.pathname.slice(SCOPE.length);
const COUNT = `${location.pathname}/count`;
// No tag names these, and a browser may keep its list of loaded files from the page.
const MODULES = ["typing-copy", "typing-outbox", "typing-view", "bundle/unsent-store", "bundle/fetching"].map((name) => new URL(`${name}.js`, import.meta.url).href);
const PATIENCE_MS = 30_000;
// Browsers allow a service worker only over HTTPS and on localhost.
const possible = "serviceWorker" in navigator && "caches" in window;

async function fetched(address) {
  const answer = await fetchPatiently(address, { cache: "no-store", redirect: "error" }, PATIENCE_MS);
  if (!answer.ok) throw new Error(answer.statusText);
  return answer;
}

async function files(modules) {
  if (document.readyState !== "complete") await new Promise((resolve) => addEventListener("load", resolve));
  await document.fonts.ready;
  const loaded = performance.getEntriesByType("resource").map((entry) => entry.name);
  const named = [...document.querySelectorAll("link[href], script[src]")].map((one) => one.href ?? one.src);
  return [...new Set([...loaded, ...named, ...MODULES, ...modules])].filter((address) => address.startsWith(`${location.origin}/static/`));
}

async function renew(token, modules) {
  await navigator.serviceWorker.register(`${SCOPE}worker.js`, { scope: RULED });
  const addresses = await files(modules);
  const [page, ...others] = await Promise.all([`${location.pathname}?kept`, ...addresses].map(fetched));
  const bare = new Response((await page.text()).replaceAll(token, ""), { headers: page.headers });
  const cache = await caches.open(NAME);
  await Promise.all(others.map((file, at) => cache.put(addresses[at], file)));
  await cache.put(location.pathname, bare); // last, so that a page is never kept without its files
}

async function active() {
  const worker = await navigator.serviceWorker.getRegistration(RULED);
  const coming = worker?.installing ?? worker?.waiting;
  if (!coming || worker.active) return Boolean(worker?.active);
  await new Promise((resolve) => coming.addEventListener("statechange", resolve, { once: true }));
  return active();
}

/** Resolves to "ready", "failed", or "none" where the browser allows no copy. Without a token it only looks. */
export async function keepCopy(token, modules = []) {
  if (!possible) return "none";
  if (token) await renew(token, modules).catch(() => {});
  const there = await caches.match(location.pathname, { cacheName: NAME }).catch(() => {});
  return there && (await active().catch(() => false)) ? "ready" : "failed";
}

/** How many lines the hub had, so that the numbers go on when the copy is opened. */
export async function keepCount(count) {
  if (possible) await (await caches.open(NAME)).put(COUNT, new Response(String(count)));
}

export async function keptCount() {
  return Number(await (await caches.match(COUNT))?.text()) || 0;
}

export async function dropCopy() {
  if (!possible) return;
  await caches.delete(NAME);
  if ((await caches.keys()).some((name) => name.startsWith(PREFIX))) return;
  const worker = await navigator.serviceWorker.getRegistration(RULED);
  if (worker?.scope.endsWith(RULED)) await worker.unregister(); // and not the tablet's
}
