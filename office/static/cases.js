// An answer from a phone: photos are shrunk, the position is asked for, and nothing leaves the page until the hub has it.
// Without this script the form is sent as it is.
import { madeSmall, showThumbnail } from "./visit-photo.js";

const PATIENCE_MS = 180_000;
const POSITION_MS = 15_000;
const COARSEST = 150; // metres; a position from the network alone would slander an honest photo
const chosen = new Map(); // from a photo's place in the list to its bytes
const warn = (event) => event.preventDefault();
let busy = Promise.resolve();
let sending = false;
let cleared = false;

function tell(form, why) {
  for (const note of form.querySelectorAll("[data-held]")) note.hidden = note.dataset.held !== why;
  form.querySelector("[data-held]:not([hidden])")?.scrollIntoView({ block: "center" });
}

function show(list, photo) {
  const item = document.createElement("li");
  const picture = Object.assign(new Image(), { alt: list.dataset.name });
  showThumbnail(picture, photo);
  const remove = Object.assign(document.createElement("button"), { type: "button", className: "key plain", textContent: list.dataset.remove });
  remove.addEventListener("click", () => {
    chosen.delete(item);
    item.remove();
    document.getElementById("photo").focus();
  });
  item.append(picture, remove);
  list.append(item);
  chosen.set(item, photo);
}

async function locate(form) {
  const said = form.querySelector("[data-position]");
  if (!said) return;
  said.textContent = said.dataset.asking;
  const found = await new Promise((resolve) => {
    setTimeout(resolve, POSITION_MS); // the browser's own limit does not run while it asks for permission
    navigator.geolocation?.getCurrentPosition(({ coords }) => resolve(coords), () => resolve(), { enableHighAccuracy: true, timeout: POSITION_MS });
  });
  const sure = found && found.accuracy <= COARSEST;
  form.elements.at.value = sure ? `${found.latitude},${found.longitude}` : "";
  said.textContent = said.dataset[sure ? "found" : "none"];
}

async function take(form, files) {
  tell(form, "");
  for (const file of files) {
    const bytes = await madeSmall(file).catch(() => tell(form, "unread"));
    if (bytes) show(form.querySelector("[data-chosen]"), new Blob([bytes], { type: "image/jpeg" }));
  }
  await locate(form);
}

/** Resolves to why the form is still here. Sending it again after a lost answer acts once. */
async function deliver(form, key) {
  const signal = AbortSignal.timeout(PATIENCE_MS);
  const address = form.getAttribute("action");
  // The page's owner needs a new token after signing in again in another tab.
  const fresh = await fetch(address, { signal, redirect: "manual" });
  const refusal = fresh.status === 403 && fresh.headers.get("x-form-refusal");
  if (refusal) form.querySelector("[data-held=refused]").textContent = decodeURIComponent(refusal); // signing in won't help
  if (!fresh.ok) return fresh.status >= 500 ? "offline" : "refused";
  const page = new DOMParser().parseFromString(await fresh.text(), "text/html");
  form.elements.token.value = page.querySelector("[name=token]").value;
  const body = new FormData(form);
  if (key?.name) body.append(key.name, key.value);
  for (const photo of chosen.values()) body.append("photo", photo, "photo.jpg");
  const answer = await fetch(address, { method: "POST", body, signal });
  if (answer.status >= 500) return "offline";
  if (!answer.redirected && ![400, 404].includes(answer.status)) return "refused";
  removeEventListener("beforeunload", warn);
  if (answer.redirected) location.assign(answer.url);
  else showRefusal(form, key);
  return "sending";
}

/** The same form is sent the plain way, with the same photos, and the hub draws what is wrong. */
function showRefusal(form, key) {
  const all = new DataTransfer();
  for (const photo of chosen.values()) all.items.add(new File([photo], "photo.jpg"));
  form.elements.photo.files = all.files;
  cleared = true;
  form.requestSubmit(key);
}

async function send(form, key) {
  sending = true;
  tell(form, "sending");
  await busy;
  const why = await deliver(form, key).catch(() => "offline");
  sending = why === "sending";
  tell(form, why);
}

/** The label becomes the key: a browser's own control speaks the browser's language. */
function dress() {
  const chooser = document.getElementById("photo");
  chooser?.classList.add("sr");
  chooser?.labels[0].classList.add("key");
}

document.addEventListener("change", ({ target }) => {
  if (target.id !== "photo") return;
  const files = [...target.files];
  target.value = "";
  busy = busy.then(() => take(target.form, files));
});
document.addEventListener("input", ({ target }) => target.form?.elements.photo && addEventListener("beforeunload", warn));
document.addEventListener("submit", (event) => {
  if (cleared || !event.target.elements.photo) return;
  event.preventDefault();
  if (!sending) void send(event.target, event.submitter);
});
document.addEventListener("redrawn", dress);
dress();
