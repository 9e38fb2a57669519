// The intake page: files from drops and choosers, the declaration, the keys, and keeping current.

import { fetchPatiently } from "./bundle/fetching.js";

const EVERY = 1500;
const PATIENCE = 15_000;
const widget = document.querySelector(".upload");
const declaration = document.getElementById("declaration");
const junk = new RegExp(declaration.dataset.junk, "i");
const isSending = () => widget.querySelector("progress") !== null;

/** Every file under a dropped entry, with its path. One that can't be read is left for the upload to report. */
async function filesIn(entry) {
  const path = entry.fullPath.slice(1);
  if (entry.isFile) return [{ path, file: await new Promise(entry.file.bind(entry)).catch(() => new File([], entry.name)) }];
  const [reader, entries] = [entry.createReader(), []];
  // A folder is handed out a hundred entries at a time.
  for (let some; (some = await new Promise(reader.readEntries.bind(reader)).catch(() => [])).length; ) entries.push(...some);
  return (await Promise.all(entries.map(filesIn))).flat();
}

function dropped(item) {
  const [entry, file] = [item.webkitGetAsEntry(), item.getAsFile()];
  return entry?.isDirectory ? filesIn(entry) : file ? [{ file, path: file.name }] : [];
}

let chosen = [];

/** Nothing leaves this machine before its sender has declared what it does not hold. */
function askDeclaration(files) {
  const wanted = files.filter(({ path }) => !junk.test(path));
  chosen = [...(declaration.open ? chosen : []), ...wanted].sort((a, b) => a.path.localeCompare(b.path, "vi", { numeric: true }));
  document.getElementById("intake-nothing").hidden = chosen.length > 0;
  if (!chosen.length) return;
  const title = declaration.querySelector("h2");
  title.textContent = title.dataset.words.replace("#", chosen.length);
  declaration.querySelector("[data-names]").textContent = chosen.slice(0, 12).map(({ file }) => file.name).join(", ");
  if (!declaration.open) declaration.showModal();
}

function setUpChoosing() {
  declaration.addEventListener("submit", ({ submitter }) => {
    if (submitter.value !== "yes") return;
    for (const { file, path } of chosen) widget.dispatchEvent(new CustomEvent("send", { detail: { file, fields: { declared: "yes", path } } }));
    lookSoon();
  });
  document.addEventListener("click", ({ target }) => document.getElementById(`pick-${target.closest("[data-pick]")?.dataset.pick}`)?.click());
  for (const input of document.querySelectorAll("input[type=file]")) {
    input.addEventListener("change", () => {
      askDeclaration(Array.from(input.files, (file) => ({ file, path: file.webkitRelativePath || file.name })));
      input.value = "";
    });
  }
  for (const name of ["dragover", "dragleave", "drop"]) {
    document.addEventListener(name, async (event) => {
      if (!event.dataTransfer.types.includes("Files") || event.dataTransfer.types.includes("text/html")) return;
      event.preventDefault();
      document.body.classList.toggle("drop-here", name === "dragover");
      if (name === "drop") askDeclaration((await Promise.all(Array.from(event.dataTransfer.items, dropped))).flat());
    });
  }
  const count = document.querySelector(".sending .ph");
  new MutationObserver(() => {
    count.textContent = count.dataset.words.replace("#", widget.querySelectorAll("progress").length);
    count.hidden = !isSending();
    count.parentElement.classList.toggle("idle", !widget.querySelector("[data-rows] .job"));
  }).observe(widget.querySelector("[data-rows]"), { childList: true, subtree: true });
}

async function load(address, options = {}) {
  try {
    const answer = await fetchPatiently(address, options, PATIENCE);
    const page = new DOMParser().parseFromString(await answer.text(), "text/html");
    return page.getElementById("intake-pile") && { page, address: answer.redirected || !options.body ? answer.url : location.href };
  } catch {
    return null;
  }
}

/** Marks the chosen options, and shows only the fields that they need. */
function showChoices() {
  const form = document.getElementById("facts");
  if (!form) return;
  const way = form.elements.way?.value ?? "document";
  const needed = { ".for-version": way === "version", ".for-document": way === "document", ".for-other": form.querySelector("[name=item]:checked")?.value === "*" };
  for (const [selector, shown] of Object.entries(needed)) form.querySelector(selector)?.toggleAttribute("hidden", !shown);
  for (const option of form.querySelectorAll(".opt")) option.classList.toggle("on", option.control.checked);
}

function swap(page, selectors) {
  const focused = document.activeElement.id;
  const scrolled = document.getElementById("intake-queue")?.scrollTop;
  for (const selector of selectors) {
    const [old, fresh] = [document.querySelector(selector), page.querySelector(selector)];
    if (old && fresh && !old.isEqualNode(fresh)) old.replaceWith(fresh);
  }
  showChoices();
  document.getElementById("intake-queue")?.scrollTo(0, scrolled);
  if (document.activeElement === document.body) document.getElementById(focused)?.focus({ preventScroll: true });
}

let timer;
let latest = 0;

function lookSoon(after = EVERY) {
  clearTimeout(timer);
  timer = setTimeout(look, after);
}

/** Brings counts and lists up to date, and leaves alone a form that somebody may be filling in. */
async function look() {
  const [mine, address, form] = [++latest, new URL(location.href), document.getElementById("facts")];
  if (form) address.search = `view=review&file=${form.dataset.file}`;
  const fresh = await load(address);
  if (mine !== latest) return;
  const inUse = form || document.querySelector("#intake-work details[open]");
  if (fresh) swap(fresh.page, ["h1", ...(inUse ? ["#intake-top", "#intake-queue", ".next .say"] : ["#intake-pile", ".next"]), '.areas [aria-current]']);
  document.getElementById("intake-lost").hidden = Boolean(fresh);
  if (!fresh || isSending() || document.querySelector("[data-working]")) lookSoon(fresh ? EVERY : 4 * EVERY);
}

/** Leaving the page would stop the uploads, so meanwhile its own links and forms change it in place. */
async function go(event, address, options) {
  if (!isSending() || !new URL(address).pathname.includes("/documents/intake")) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  clearTimeout(timer);
  const fresh = await load(address, options);
  latest++;
  document.getElementById("intake-lost").hidden = Boolean(fresh);
  if (fresh) {
    swap(fresh.page, ["h1", "#intake-notes", "#intake-pile", ".next"]);
    history.replaceState(null, "", fresh.address);
    document.querySelector("main").focus({ preventScroll: true });
    arrive();
  }
  lookSoon();
}

function arrive() {
  widget.dataset.action = document.getElementById("intake-notes").dataset.hints;
  document.querySelector("[data-asking]")?.showModal();
  const now = document.querySelector(".queue .now");
  now?.parentElement.scrollTo(0, now.offsetTop - 96);
}

function pressKey(event) {
  const { key, target } = event;
  if (event.ctrlKey || event.metaKey || event.altKey || event.isComposing || document.querySelector("dialog[open]")) return;
  if (key === "Enter" && target.matches("#facts :is(textarea, select)")) {
    event.preventDefault();
    if (!event.repeat) target.form.requestSubmit();
  }
  if (!/^[1-9]$/.test(key) || !document.getElementById("shortcuts").checked || target.matches("textarea, select, input:not([type=radio])")) return;
  const group = target.closest("#facts fieldset") ?? document.querySelector("#facts fieldset");
  const option = group?.querySelectorAll("[type=radio]")[key - 1];
  if (!option) return;
  event.preventDefault();
  option.checked = true;
  showChoices();
  const items = option.value === "document" && option.form.querySelector("[name=item]:checked");
  (option.value === "*" ? option.form.elements.other : items || option).focus();
}

setUpChoosing();
showChoices();
arrive();
document.addEventListener("change", showChoices);
addEventListener("keydown", pressKey);
document.addEventListener("uploaded", () => { if (!isSending()) lookSoon(0); });
document.addEventListener("click", (event) => {
  const link = event.target.closest("main a[href]:not([target], [download])");
  if (link) void go(event, link.href);
});
addEventListener("submit", (event) => {
  const { target: form, submitter } = event;
  if (!form.matches("main [method=post]")) return;
  const body = new URLSearchParams(new FormData(form));
  if (submitter?.name) body.set(submitter.name, submitter.value);
  void go(event, form.action, { method: "POST", body });
}, true);
if (document.querySelector("[data-working]")) lookSoon();
