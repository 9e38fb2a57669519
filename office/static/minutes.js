// Chooses lines without leaving the page, and lets the draft grow. What is being typed is never replaced.

import { fetchPatiently } from "./bundle/fetching.js";

// Each new draft costs the hall's machine a reading of the whole journal.
const EVERY = 15_000;
const PATIENCE = 60_000;
const SLOW = 400;

const desk = document.querySelector(".minutes");
const part = (id) => document.getElementById(id);
const lines = () => [...part("draft").querySelectorAll("[data-line]")];
const lineOf = (key) => lines().find((line) => line.dataset.line === key);
const sound = document.body.appendChild(new Audio()); // in the page, so that playing counts as activity
let typed = "typed" in part("side").dataset;
let chosen = part("side").dataset.line;
let choices = 0;

async function fetched(address) {
  try {
    const answer = await fetchPatiently(address, { redirect: "error" }, PATIENCE);
    part("unreachable").hidden = answer.status === 200;
    return answer.status === 200 ? await answer.text() : null;
  } catch {
    part("unreachable").hidden = false;
    return null;
  }
}

async function page(query) {
  const html = await fetched(`${desk.dataset.page}?${new URLSearchParams(query)}`);
  return html && new DOMParser().parseFromString(html, "text/html");
}

/** Only the chosen line is a stop of the Tab key; the arrows lead to the others. */
function markChosen() {
  for (const line of lines()) {
    const current = line.dataset.line === chosen;
    if (current) line.setAttribute("aria-current", "true");
    else line.removeAttribute("aria-current");
    line.tabIndex = current ? 0 : -1;
  }
}

function showOwnEvents() {
  const journal = document.querySelector(".journal");
  journal.scrollTop = (journal.querySelector("[aria-current]")?.offsetTop ?? 0) - 40;
}

async function choose(line, { scroll = false } = {}) {
  if (!line || (typed && !confirm(desk.dataset.unsentWords))) return;
  const mine = ++choices;
  [typed, chosen] = [false, line.dataset.line];
  markChosen();
  if (scroll) line.scrollIntoView({ block: "center" });
  part("side").inert = true; // it still belongs to the line before
  const timer = setTimeout(() => { part("reading").hidden = false; }, SLOW);
  const side = (await page({ line: chosen, side: "" }))?.getElementById("side");
  clearTimeout(timer);
  if (mine !== choices) return;
  sound.pause();
  if (side) part("side").replaceWith(side);
  [part("side").inert, part("reading").hidden, chosen] = [false, true, part("side").dataset.line];
  history.replaceState(null, "", `${desk.dataset.page}?${new URLSearchParams({ line: chosen })}`);
  markChosen();
  showOwnEvents();
}

function nextHand() {
  const every = lines();
  const at = every.indexOf(lineOf(chosen));
  return [...every.slice(at + 1), ...every].find((line) => "hand" in line.dataset);
}

function listen(link) {
  if (!sound.paused) return sound.pause();
  const label = link.textContent;
  sound.src = link.href;
  sound.onplay = () => { link.textContent = link.dataset.listen; };
  sound.onpause = () => { link.textContent = label; };
  sound.play().catch(() => { part("unreachable").hidden = false; });
}

/** Puts a fresh part in, unless the focus is there or nothing has changed. */
function renew(selector, fresh) {
  const [old, next] = [document, fresh].map((root) => root.querySelector(selector));
  if (!old || !next || old.contains(document.activeElement) || old.innerHTML === next.innerHTML) return;
  old.className = next.className;
  old.replaceChildren(...next.childNodes);
}

/** Keeps the line that is being read where it is, whatever is added above it. */
function renewDraft(fresh) {
  const focused = part("draft").contains(document.activeElement) && document.activeElement.dataset.line;
  const edge = Math.max(0, part("draft").getBoundingClientRect().top);
  const read = lines().find((line) => line.getBoundingClientRect().top > edge);
  const top = read?.getBoundingClientRect().top;
  part("draft").dataset.mark = fresh.dataset.mark;
  part("draft").replaceChildren(...fresh.childNodes);
  const moved = (lineOf(read?.dataset.line)?.getBoundingClientRect().top ?? top) - top;
  (getComputedStyle(part("draft")).overflowY === "auto" ? part("draft") : window).scrollBy(0, moved || 0);
  markChosen();
  if (focused) lineOf(focused)?.focus({ preventScroll: true });
}

async function follow() {
  const mark = document.hidden ? null : await fetched(desk.dataset.progress);
  const before = choices;
  const fresh = mark && mark !== part("draft").dataset.mark ? await page({ line: chosen }) : null;
  if (fresh?.getElementById("draft")) {
    // Another stage brings other forms and scripts.
    if (!typed && fresh.querySelector(".minutes").dataset.stage !== desk.dataset.stage) return location.assign(desk.dataset.page + location.search);
    renewDraft(fresh.getElementById("draft"));
    for (const selector of ["#made-from", "#notes", "#review", "#more", "#jump", ".next"]) renew(selector, fresh);
    const inUse = typed || !sound.paused || before !== choices || part("side").querySelector("details[open]");
    if (!inUse && fresh.getElementById("side").dataset.line === chosen) {
      renew("#side", fresh);
      showOwnEvents();
    }
  }
  setTimeout(follow, EVERY);
}

/** The page is another once the job that submits it has ended. */
function followSubmitting() {
  const live = document.querySelector("#submitting[data-live]");
  if (live) new MutationObserver(() => live.querySelector("[data-busy]") || location.reload()).observe(live, { childList: true });
}

document.addEventListener("click", (event) => {
  const link = event.target.closest("#draft [data-line], #next-hand, [data-listen]");
  if (!link || event.ctrlKey || event.metaKey) return;
  event.preventDefault();
  if (link.dataset.listen) listen(link);
  else if (link.dataset.line) void (link.dataset.line === chosen || choose(link));
  else void choose(nextHand(), { scroll: true });
});
part("draft").addEventListener("keydown", (event) => {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (!step) return;
  event.preventDefault();
  lines()[lines().indexOf(event.target) + step]?.focus();
});
part("jump").addEventListener("change", ({ target }) => void choose(lineOf(target.value), { scroll: true }));
desk.addEventListener("input", () => { typed = true; });
desk.addEventListener("toggle", ({ target }) => target.open && target.querySelector("textarea")?.focus(), true);
desk.addEventListener("submit", () => {
  typed = false;
  setTimeout(() => { part("reading").hidden = typed; }, SLOW);
});
desk.addEventListener("unsent", () => {
  typed = true;
  part("reading").hidden = true;
});
addEventListener("beforeunload", (event) => { if (typed) event.preventDefault(); });
addEventListener("pageshow", () => { part("reading").hidden = true; });

markChosen();
showOwnEvents();
history.scrollRestoration = "manual";
if ("asked" in part("draft").dataset) lineOf(chosen)?.scrollIntoView({ block: "center" });
followSubmitting();
setTimeout(follow, EVERY);
