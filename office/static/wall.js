// Keeps the command centre's wall current, says when it has lost touch, and returns to it from a list.

import { fetchPatiently } from "./bundle/fetching.js";

const BEAT = 15_000; // the sitting and passing deadlines wake no socket, and silence must be noticed
const SOON = 2000; // the hub takes figures no oftener
const RETRY = 5500; // while the hub is away, or puts off counting
const PATIENCE = 12_000;
const IDLE = 60_000;

const $ = (id) => document.getElementById(id);
const home = document.body.dataset.home;
const isHome = () => location.pathname + location.search === home;
const files = (page) => [...page.querySelectorAll("link[href], script[src]")].map((it) => it.getAttribute("href") ?? it.getAttribute("src")).join();

let ahead = 0; // of the hall's clock, read as if it were UTC
let heardAt = 0;
let askedAt = Date.now();
let changed = false; // since the last look
let wait = 0; // until the hub counts a change that the figures lack
let busy = false;
let touchedAt = Date.now();
let socket;

const hallTime = (at) => new Date(at + ahead).toISOString();

function heard(page) {
  heardAt = Date.now();
  ahead = Date.parse(page.body.dataset.clock) - heardAt;
  document.body.dataset.now = page.body.dataset.now;
  wait = page.body.dataset.wait / 1000;
  document.body.classList.remove("old");
  $("lost").textContent = "";
}

function sayLost() {
  const since = hallTime(heardAt);
  const day = since.slice(0, 10) === hallTime(Date.now()).slice(0, 10) ? "" : ` ${since.slice(8, 10)}/${since.slice(5, 7)}`;
  const words = `${$("lost").dataset.since} ${since.slice(11, 16)}${day}`;
  if ($("lost").textContent !== words) $("lost").textContent = words;
  document.body.classList.add("old");
}

function draw(page) {
  const focused = document.activeElement.getAttribute("href");
  for (const id of ["standing", "board"]) {
    if (!$(id).isEqualNode(page.getElementById(id))) $(id).replaceWith(page.getElementById(id));
  }
  if (focused && document.activeElement === document.body) document.querySelector(`a[href="${CSS.escape(focused)}"]`)?.focus();
}

/** Fetches, never navigates: a browser's page of error would stay on the wall for good. */
async function look(address = location.href) {
  [busy, askedAt, changed] = [true, Date.now(), false];
  try {
    const answer = await fetchPatiently(address, {}, PATIENCE);
    const page = new DOMParser().parseFromString(await answer.text(), "text/html");
    const isWall = page.getElementById("board");
    const signedOut = !isWall && (answer.redirected || answer.status === 403);
    if (signedOut || (isWall && files(page) !== files(document))) return location.replace(home);
    draw(page);
    heard(page);
    history.replaceState(null, "", address);
    if (answer.ok) listen();
  } catch {
    sayLost();
  } finally {
    busy = false;
  }
}

function listen() {
  if (socket && socket.readyState !== WebSocket.CLOSED) return;
  socket = new WebSocket(`${location.origin.replace("http", "ws")}${home}/changes?since=${document.body.dataset.now}`);
  socket.addEventListener("message", () => { changed = true; });
  socket.addEventListener("open", ({ target }) => target.addEventListener("close", () => { changed = true; }));
}

function tick() {
  const now = Date.now();
  $("clock").textContent = hallTime(now).slice(11, 16);
  if (busy || document.hidden) return;
  const lost = document.body.classList.contains("old");
  const back = !isHome() && now - touchedAt >= IDLE;
  const soon = wait ? Math.min(RETRY, heardAt - askedAt + wait) : SOON;
  // A list is counted anew for each look, so it waits for the beat.
  const rest = lost ? RETRY : back ? 0 : (changed || wait) && isHome() ? soon : BEAT;
  if (Math.abs(now - askedAt) >= rest) void look(back ? home : location.href);
}

for (const type of ["pointermove", "pointerdown", "keydown", "wheel"]) addEventListener(type, () => { touchedAt = Date.now(); });
addEventListener("keydown", ({ key }) => key === "Escape" && !isHome() && void look(home));
addEventListener("click", (event) => {
  const link = event.target.closest("a, [data-href]");
  const address = link?.dataset.href ?? link?.getAttribute("href");
  if (!address?.startsWith(home) || event.ctrlKey || event.metaKey) return;
  event.preventDefault();
  const open = () => (busy ? setTimeout(open, 50) : look(address));
  void open();
});

heard(document);
listen();
setInterval(tick, 500);
