// The counter: the slip is drawn while the clerk types, and printed at once, with or without a network.
// Without this script the hub takes the form and answers with the slip.
import { isEmergency, warningsIn } from "./counter-cues.js";
import { CounterOutbox } from "./counter-outbox.js";
import { keepCopy } from "./typing-copy.js";
import { madeSmall, showThumbnail } from "./visit-photo.js";

const MODULES = ["counter-cues", "counter-outbox", "visit-outbox", "visit-photo"].map((name) => new URL(`${name}.js`, import.meta.url).href);
const PAUSE_MS = 400;
const GIST = 90;
const $ = (id) => document.getElementById(id);
const form = $("form");
const fields = form.elements;
const made = (tag, values) => Object.assign(document.createElement(tag), values);
const warn = (event) => event.preventDefault();
const outbox = new CounterOutbox(heard);
const troubles = new Set();
// Of the person who stands at the counter.
let person = {};
let greeted = "";
let pause;

const typed = () => Object.fromEntries([...new FormData(form)].filter(([, value]) => typeof value === "string"));

function gist() {
  const [sentence] = fields.said.value.trim().split(/[.!?]\s|[.!?]$|\n/);
  const short = sentence.length > GIST ? `${sentence.slice(0, GIST).replace(/\s\S*$/, "")}…` : sentence;
  const commune = fields.commune.value && fields.commune.selectedOptions[0].text;
  const village = person.village?.typed === fields.village.value ? person.village.known : fields.village.value.trim();
  return short && [short, fields.landmark.value.trim(), village, commune].filter(Boolean).join(", ");
}

function draw() {
  const warnings = warningsIn(fields.said.value);
  warnOf(warnings);
  const slip = person.slip ?? outbox.block.slips[0] ?? {};
  const unknown = document.querySelector('[data-slip="due"]').dataset.unknown;
  const due = person.due ?? ((person.same ? person.same.due : outbox.due(isEmergency(warnings) ? "urgent" : fields.kind.value)) || unknown);
  const shown = { gist: gist(), pairs: slip.pairs ?? "– – –", number: slip.number ?? "– – –", day: person.day ?? outbox.due("day"), due, same: person.same?.pairs };
  for (const part of document.querySelectorAll("[data-slip]")) part.textContent = shown[part.dataset.slip] ?? "";
  if (slip.qr) $("qr").src = slip.qr;
  const hidden = { qr: !slip.qr, "own-slip": person.same, "joined-slip": !person.same, previewed: person.slip, before: person.slip, after: !person.slip };
  for (const [id, hides] of Object.entries(hidden)) $(id).hidden = Boolean(hides);
  const { check, done } = $("aloud").dataset;
  const aloud = person.slip ? done.replace("#1", slip.pairs).replace("#2", slip.number).replace("#3", due) : shown.gist && check.replace("#", () => shown.gist);
  $("aloud").textContent = aloud;
  $("take").textContent = $("take").dataset[fields.telephone.checked ? "telephone" : "counter"];
  return due;
}

function drawStanding() {
  const words = $("standing").dataset;
  const left = outbox.block.slips.length;
  const parts = [(left || outbox.link) && (outbox.refusal || words[outbox.link || "ready"]).replace("#", left), outbox.waiting.size && words.waiting.replace("#", outbox.waiting.size), !outbox.stored && words.unstored];
  $("standing").textContent = parts.filter(Boolean).join(" ");
  $("standing").classList.toggle("red", Boolean(outbox.link) || !outbox.stored);
  for (const line of outbox.lines.filter((one) => one.note || one.refused)) troubles.add(`${line.code}: ${line.note || line.refused}`);
  $("troubles").replaceChildren(...[...troubles].map((textContent) => made("p", { className: "note danger", textContent })));
}

/** Codes and the page's copy are renewed whenever the hub is reached anew. */
function heard() {
  drawStanding();
  if (outbox.token && greeted !== outbox.token) {
    void refill();
    void keepCopy(outbox.token, MODULES).then((copy) => { $("typing").dataset.copy = copy; });
  }
  greeted = outbox.token;
}

async function refill() {
  await outbox.refill().catch(() => {});
  draw();
  drawStanding();
}

function offer(alike) {
  const words = $("alike").dataset;
  const all = person.same && !alike.some((one) => one.code === person.same.code) ? [person.same, ...alike] : alike;
  const items = all.map((one, at) => {
    const joined = one.code === person.same?.code;
    const key = made("button", { type: "button", className: joined ? "key on" : "key", textContent: joined ? words.part : words.join });
    key.addEventListener("click", () => {
      person.same = joined ? undefined : one;
      offer(all);
      $("alike").querySelectorAll("button")[at].focus();
      draw();
    });
    const item = made("li");
    item.append(made("span", { textContent: one.told }), key);
    return item;
  });
  $("alike").querySelector("ul").replaceChildren(...items);
  $("alike").hidden = items.length === 0;
}

function warnOf(warnings) {
  $("warnings").hidden = warnings.length === 0;
  for (const one of document.querySelectorAll("[data-warns]")) one.hidden = !one.dataset.warns.split(" ").some((cue) => warnings.includes(cue));
}

async function hint() {
  const [asked, about] = [typed(), person];
  const told = await outbox.ask("hint", { ...asked, kind: person.chose ? asked.kind : "" });
  if (told.refused || about !== person || person.slip || fields.said.value !== asked.said) return;
  if (!person.chose) fields.kind.value = told.kind ?? "";
  $("why").textContent = person.chose ? "" : told.why;
  $("odd-phone").hidden = !told.odd_phone;
  $("villages").replaceChildren(...told.villages.map((value) => made("option", { value })));
  person.village = { typed: asked.village, known: told.village };
  offer(told.alike);
  draw();
}

function showPhoto(bytes) {
  $("no-photo").hidden = !bytes;
  if (bytes) showThumbnail($("no-photo").firstChild, bytes);
  return bytes;
}

async function take() {
  // Without a suggestion the kind is "other", so that the hub's deadline is the printed one.
  const said = { ...typed(), kind: fields.kind.value || "other", same: person.same?.code, bytes: await person.photo };
  if (outbox.block.slips.length === 0) await refill();
  const slip = await outbox.take(said);
  troubles[slip ? "delete" : "add"]($("troubles").dataset.noCode);
  drawStanding();
  if (!slip) return;
  person.slip = slip;
  person.day = outbox.due("day");
  person.due = draw();
  form.querySelector("fieldset").disabled = true;
  $("alike").hidden = true;
  $("next").focus();
  removeEventListener("beforeunload", warn);
  void refill();
  await $("qr").decode().catch(() => {});
  if (!said.telephone) print();
}

form.addEventListener("submit", (event) => {
  event.preventDefault();
  fields.said.value = fields.said.value.trim();
  if (person.taking || !form.reportValidity()) return;
  const own = Object.assign(person, { taking: true });
  take().finally(() => { own.taking = Boolean(own.slip); });
});
// A browser's own message speaks the browser's language.
form.addEventListener("invalid", ({ target }) => target.setCustomValidity(target.dataset.missing ?? ""), true);
// A stray Enter in a field must not print a slip.
form.addEventListener("keydown", (event) => {
  if (event.key !== "Enter" || !event.target.matches("input:not([type=file]), select")) return;
  event.preventDefault();
  $("take").focus();
});
form.addEventListener("input", ({ target }) => {
  target.setCustomValidity("");
  if (target === fields.kind) person.chose = Boolean(target.value);
  addEventListener("beforeunload", warn);
  draw();
  clearTimeout(pause);
  pause = setTimeout(() => hint().catch(() => {}), PAUSE_MS);
});
form.addEventListener("reset", () => {
  person = {};
  for (const field of fields) field.setCustomValidity("");
  form.querySelector("fieldset").disabled = false;
  $("why").textContent = "";
  for (const id of ["odd-phone", "unread", "no-photo", "alike"]) $(id).hidden = true;
  removeEventListener("beforeunload", warn);
  fields.said.focus();
  setTimeout(draw);
});
fields.photo.addEventListener("change", () => {
  const [file] = fields.photo.files;
  $("unread").hidden = true;
  if (file) person.photo = madeSmall(file).catch(() => { $("unread").hidden = false; }).then(showPhoto);
  fields.photo.value = "";
});
$("no-photo").addEventListener("click", () => {
  person.photo = showPhoto(undefined);
  fields.photo.focus();
});
$("next").addEventListener("click", (event) => {
  event.preventDefault();
  form.reset();
});
addEventListener("beforeunload", (event) => !outbox.stored && outbox.waiting.size > 0 && event.preventDefault());

// The label becomes the key: a browser's own control speaks the browser's language.
fields.photo.classList.add("sr");
fields.photo.labels[0].classList.add("key");
void outbox.open().then(async () => {
  await outbox.withBlock(draw);
  await outbox.flush();
});
