// Checks a field when it is left, and keeps a form on the page while it can't be sent.
// The server does all checking; without this script it does so when the form is sent.

import { fetchPatiently } from "./bundle/fetching.js";
import { mergeSaved } from "./bundle/merging.js";

const form = document.querySelector("form[data-checked]"); // a page may show it only at some stages
const address = form?.getAttribute("action");
const RETRY_MS = 3000;
const warn = (event) => event.preventDefault();
let cleared = false;
let sent = false; // a fresh copy may then show the user's own changes
let retry;

/** Returns the answer's status, where it leads, and this form in it if it is there. */
async function load(body) {
  const answer = await fetchPatiently(address, { method: body ? "POST" : "GET", body }, 8000);
  const page = new DOMParser().parseFromString(await answer.text(), "text/html");
  const refusal = answer.status === 403 && answer.headers.get("x-form-refusal");
  return { status: answer.status, refusal, next: answer.redirected && answer.url, fresh: page.querySelector("form[data-checked]") };
}

function check() {
  return load(new URLSearchParams([...new FormData(form), ["check", "1"]]));
}

async function checkField(control) {
  const typed = control.value;
  const { fresh } = await check();
  const checked = fresh?.elements.namedItem(control.name);
  // A colleague's text is shown on sending, where there is room for both.
  if (!checked || control.value !== typed || checked.closest(".both")) return;
  const verdict = (one) => one.closest(".field").querySelector(".verdict");
  verdict(control).replaceChildren(...verdict(checked).childNodes);
  if (checked.hasAttribute("aria-invalid")) control.setAttribute("aria-invalid", "true");
  else control.removeAttribute("aria-invalid");
}

/** Returns why the form would be lost if it were sent now, or nothing. */
async function obstacle() {
  const { status, refusal, fresh } = await check();
  if (fresh) return "";
  if (refusal) {
    form.querySelector("[data-held=refused]").textContent = decodeURIComponent(refusal); // signing in won't help
    return "refused";
  }
  if (status >= 500) return "offline";
  if (status === 413) return "too-large";
  // The page's owner needs a new token after signing in again in another tab.
  const token = (await load()).fresh?.elements.token.value;
  if (!token || token === form.elements.token.value) return "refused";
  form.elements.token.value = token;
  return "";
}

/** Leaves the page only once the server has answered; sending again after a lost answer acts once. */
async function deliver(key) {
  const why = await obstacle();
  if (why) return why;
  if (!sent && await mergeSaved(form)) return "";
  sent = true;
  const pressed = key?.name ? [[key.name, key.value]] : [];
  // A file may take any time, so the browser sends it.
  const hasFile = form.querySelector("input[type=file]")?.files.length;
  const { status, next } = hasFile ? {} : await load(new URLSearchParams([...new FormData(form), ...pressed]));
  if (status >= 500) return "offline";
  removeEventListener("beforeunload", warn);
  cleared = true;
  if (next) location.assign(next);
  else (key?.isConnected ? key : form.querySelector("button")).click(); // to be shown its errors
  cleared = false;
  return "";
}

async function send(key) {
  const why = await deliver(key).catch(() => "offline");
  clearTimeout(retry);
  for (const note of form.querySelectorAll("[data-held]")) {
    const appears = note.hidden && note.dataset.held === why;
    note.hidden = note.dataset.held !== why;
    if (appears) note.scrollIntoView({ block: "center" });
  }
  if (why === "offline") retry = setTimeout(() => send(key), RETRY_MS);
}

form?.addEventListener("input", () => addEventListener("beforeunload", warn));
form?.addEventListener("change", ({ target }) => { checkField(target).catch(() => {}); });
form?.addEventListener("submit", (event) => {
  if (cleared) return;
  event.preventDefault();
  const key = event.submitter;
  const control = key?.closest(".verdict")?.parentElement.querySelector("input.box");
  if (!control) return void send(key);
  control.value = key.value.slice(control.name.length + 1);
  control.focus();
  checkField(control).catch(() => {});
});
