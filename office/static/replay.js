// Steps through the past without loading the page anew, and hands each moment to the screen in the frame.

import { fetchPatiently } from "./bundle/fetching.js";

const byId = (id) => document.getElementById(id);
const frame = document.querySelector(".glass iframe");
const [form, slider, said] = ["seek", "slider", "said"].map(byId);
const SPEEDS = [1, 10, 60];
const PATIENCE_MS = 60_000;
const SLOW_MS = 700;

let wanted; // the address to show next; a newer wish replaces it
let fetching = false;
let playing;
let speed = 1;
let dragging = false;

const now = () => byId("band").dataset;

function handIn() {
  const { frames } = now();
  frame.classList.toggle("blank", !frames);
  if (frames) frame.contentWindow.postMessage({ frames }, location.origin);
}

function settle() {
  const { since, until, second, number, day, said: words } = now();
  handIn();
  Object.assign(slider, { min: since, max: until });
  if (!dragging && wanted === undefined) slider.value = second;
  slider.setAttribute("aria-valuetext", words);
  form.elements.from.value = number;
  form.elements.day.value = day;
  const line = document.querySelector("#around .now");
  if (line) line.closest("ol").scrollTop = line.offsetTop - (line.closest("ol").clientHeight - line.offsetHeight) / 2;
}

function swap(html) {
  const focused = document.activeElement.id;
  const fresh = new DOMParser().parseFromString(html, "text/html");
  for (const part of fresh.querySelectorAll("[data-swap]")) byId(part.id).replaceWith(part);
  if (focused) byId(focused)?.focus({ preventScroll: true });
  document.querySelector("main .told")?.remove();
  if (playing === undefined) byId("spoken").textContent = `${now().said}. ${document.querySelector("#around .now .what")?.innerText ?? ""}`;
  settle();
}

async function bring(address) {
  const slow = setTimeout(() => { said.textContent = said.dataset.waiting; }, SLOW_MS);
  try {
    const answer = await fetchPatiently(address.replace("?", "/step?"), { redirect: "error" }, PATIENCE_MS);
    if (!answer.ok) throw new Error(answer.statusText);
    swap(await answer.text());
    said.textContent = "";
  } catch {
    stop();
    said.textContent = said.dataset.failed;
  } finally {
    clearTimeout(slow);
  }
}

/** One request at a time, however fast somebody drags. `address` is asked when its turn has come. */
async function go(address) {
  wanted = address;
  if (fetching) return;
  fetching = true;
  while (wanted !== undefined) {
    const next = wanted();
    wanted = undefined;
    if (next) await bring(next);
  }
  fetching = false;
  if (!dragging) history.replaceState(null, "", now().address);
}

function addressOf(name, value) {
  const address = new URL(now().address, location.href);
  for (const old of ["at", "event"]) address.searchParams.delete(old);
  address.searchParams.set(name, value);
  return address.href;
}

const atSecond = (second) => addressOf("at", new Date(second * 1000).toISOString());

function stop() {
  clearInterval(playing);
  playing = undefined;
  byId("play").textContent = byId("play").dataset.play;
}

function onwards() {
  const [second, until] = [Number(now().second), Number(now().until)];
  if (second + speed >= until) stop();
  return second < until && atSecond(Math.min(until, Math.max(Number(now().since), second + speed)));
}

function setUpPlaying() {
  byId("play").addEventListener("click", ({ target }) => {
    if (playing !== undefined) return stop();
    playing = setInterval(() => go(onwards), 1000);
    target.textContent = target.dataset.stop;
  });
  byId("speed").addEventListener("click", ({ target }) => {
    speed = SPEEDS[(SPEEDS.indexOf(speed) + 1) % SPEEDS.length];
    target.textContent = `${target.dataset.label} ${speed}×`;
  });
  byId("large").hidden = !document.fullscreenEnabled;
  byId("large").addEventListener("click", () => byId("past").requestFullscreen());
}

function setUpPointing() {
  document.addEventListener("click", (event) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    const link = event.target.closest("[data-step]");
    const box = event.target.closest("#chart")?.getBoundingClientRect();
    if (!link && !box) return;
    event.preventDefault();
    stop();
    const second = box && Number(slider.min) + ((slider.max - slider.min) * (event.clientX - box.left)) / box.width;
    go(() => link?.getAttribute("href") ?? atSecond(Math.round(second)));
  });
  slider.addEventListener("input", () => {
    stop();
    dragging = true;
    go(() => atSecond(slider.value));
  });
  slider.addEventListener("change", () => {
    dragging = false;
    const second = slider.value;
    go(() => atSecond(second));
  });
}

function single(by) {
  const number = Number(now().number) + by;
  return number >= 1 && number <= Number(now().last) && addressOf("event", number);
}

function stepByKey(event) {
  const by = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
  if (!by || event.ctrlKey || event.metaKey || event.altKey || event.target.closest("input, select, textarea")) return;
  event.preventDefault();
  stop();
  go(() => (event.shiftKey ? single(by) : byId(by < 0 ? "previous_event" : "next_event").getAttribute("href")));
}

/** Without HTTPS a browser lends no clipboard: the link is shown to be copied. */
async function copyLink({ target }) {
  const link = new URL(now().address, location.href).href;
  const copied = await navigator.clipboard?.writeText(link).then(() => true, () => false);
  said.textContent = `${copied ? target.dataset.done : target.dataset.byHand} ${link}`;
}

new ResizeObserver(([{ contentRect }]) => {
  frame.style.setProperty("--scale", contentRect.width / frame.offsetWidth);
}).observe(frame.parentElement);
frame.addEventListener("load", handIn);
form.querySelector("select")?.addEventListener("change", ({ target }) => {
  stop();
  go(() => {
    const address = new URL(now().address, location.href);
    address.searchParams.set(target.name, target.value);
    return address.href;
  });
});
byId("copy").addEventListener("click", copyLink);
addEventListener("keydown", stepByKey);
for (const id of ["copy", "slider", "playing"]) byId(id).hidden = false;
setUpPlaying();
setUpPointing();
settle();
