// Takes notes and photos on a field visit. Nothing waits for the hub; without this script the form sends each one.
import { dropCopy, keepCopy, keepCount, keptCount } from "./typing-copy.js";
import { newKey } from "./typing-outbox.js";
import { drawCopy, drawStrip, fill, say } from "./typing-view.js";
import { VisitOutbox } from "./visit-outbox.js";
import { madeSmall, showThumbnail } from "./visit-photo.js";

const MODULES = ["outbox", "photo"].map((name) => new URL(`visit-${name}.js`, import.meta.url).href);
const HOUR = { hour: "2-digit", minute: "2-digit", timeZone: "Asia/Ho_Chi_Minh" }; // as the office sees it
const byId = (id) => document.getElementById(id);
const [root, form] = ["typing", "note"].map(byId);
const { text: box, site } = form.elements;
const outbox = new VisitOutbox(location.pathname, root.dataset.person, JSON.parse(root.dataset.lines), draw);
const earlier = outbox.sent ? 0 : await keptCount().catch(() => 0);
let editing = ""; // the key of an earlier note in hand
let aside = ""; // the new note meanwhile
let removed = null;
let notice = "";
let items = new Map();
let copying = null;
let shrinking = 0;
let finished = false;

const lineOf = (key) => outbox.lines.find((line) => line.key === key);

function draft() {
  const text = (editing ? aside : box.value).trim();
  outbox.drafted = Boolean(text);
  return text ? { text, site: site.value } : null;
}

function put(line) {
  if (!outbox.waiting.size) outbox.stored = true; // a full device may have room again
  notice = "";
  outbox.put(line, draft());
  draw();
}

function drawPhoto(picture, line) {
  if (!(line.bytes || line.photo)) return picture.remove();
  if (line.photo) picture.src = line.photo;
  else showThumbnail(picture, line.bytes);
}

function itemOf(line) {
  const item = byId("pattern").content.firstElementChild.cloneNode(true);
  const part = (name) => item.querySelector(`[data-part="${name}"]`);
  const hour = new Date(Number(line.at)).toLocaleTimeString("vi", HOUR);
  const where = line.waits ? (outbox.stored ? "line_here" : "line_in_page") : line.late ? "line_late" : "line_sent";
  part("text").textContent = line.text;
  part("about").textContent = [hour, line.site, say(where)].filter(Boolean).join(" · ");
  part("why").textContent = line.refused ?? "";
  if (line.kind === "photo" && !line.text) item.querySelector('[data-do="edit"]').textContent = say("caption");
  drawPhoto(part("photo"), line);
  part(line.refused ? "acts" : "refused").remove();
  if (line.locked) part("acts")?.remove();
  item.dataset.key = line.key;
  item.classList.toggle("waits", Boolean(line.waits));
  return item;
}

function drawList() {
  const lines = outbox.lines.reverse();
  const looks = lines.map((line) => JSON.stringify([line, outbox.stored]));
  for (const [look, item] of items) if (!looks.includes(look)) URL.revokeObjectURL(item.querySelector("img")?.src ?? "");
  items = new Map(looks.map((look, at) => [look, items.get(look) ?? itemOf(lines[at])]));
  fill(byId("notes"), [...items.values()]);
  return lines.length;
}

function draw() {
  const corrected = [...outbox.waiting.values()].filter((line) => line.known).length;
  const before = outbox.sent ? 0 : Math.max(0, earlier - corrected);
  Object.assign(byId("before"), { hidden: !before, textContent: say("before", { count: before }) });
  drawStrip(outbox, before + drawList(), shrinking ? "shrinking" : notice || (outbox.drafted && "drafted"));
  byId("restore").hidden = !removed;
  byId("leave").hidden = !editing;
  if (finished || !outbox.token) return;
  copying ??= keepCopy(outbox.token, MODULES).then(drawCopy);
  keepCount(outbox.sent.length).catch(() => {});
  outbox.report();
}

function choose(name) {
  if (![...site.options].some((option) => option.value === name)) site.add(new Option(name));
  site.value = name;
}

/** Puts an earlier note into the box, or without one the new note. */
function take(line) {
  if (!editing) aside = box.value;
  editing = line?.key ?? "";
  box.value = line ? line.text : aside;
  if (line) choose(line.site);
}

function save() {
  const [old, text] = [lineOf(editing), box.value.trim()];
  if (editing) take(null);
  else box.value = "";
  if (old && (text || old.kind === "photo")) put({ ...old, text, site: site.value });
  else if (text) put({ key: newKey(), kind: "note", at: Date.now(), text, site: site.value });
  else draw();
}

async function addPhotos({ target }) {
  const [files, where, refused] = [[...target.files], site.value, []];
  shrinking += 1;
  draw();
  for (const file of files) {
    const bytes = await madeSmall(file).catch(() => void refused.push(file.name));
    if (bytes) put({ key: newKey(), kind: "photo", at: file.lastModified || Date.now(), text: "", site: where, bytes });
  }
  target.value = "";
  shrinking -= 1;
  Object.assign(byId("unreadable"), { hidden: !refused.length, textContent: say("unreadable", { name: refused.join(", ") }) });
  draw();
}

function onItem({ target }) {
  const what = target.closest("[data-do]")?.dataset.do;
  const line = what && lineOf(target.closest("li").dataset.key);
  if (!line) return;
  if (editing) save();
  if (what === "edit") take(lineOf(line.key));
  if (what === "edit") box.focus();
  if (what === "again") put(line);
  if (what === "drop") outbox.drop(line.key);
  if (what === "remove") put({ ...(removed = lineOf(line.key)), removed: true });
  if (what === "remove") notice = "line_removed";
  draw();
}

function restore() {
  const line = { ...removed, removed: false };
  removed = null;
  put(line);
}

/** Only once the hub has everything; then the device keeps nothing of the visit. */
async function finish() {
  if (editing) save();
  save();
  await outbox.flush();
  outbox.token = ""; // ask whether the hub is there, and the sign-in alive
  await outbox.flush();
  finished = !(outbox.link || outbox.waiting.size || shrinking);
  finished &&= await outbox.report("yes");
  notice = finished ? "" : "cannot_finish";
  draw();
  if (!finished) return;
  await copying;
  await Promise.all([dropCopy().catch(() => {}), outbox.keepDraft(null)]);
  location.assign(root.dataset.after);
}

function listen() {
  form.addEventListener("input", () => {
    const drafted = outbox.drafted;
    outbox.keepDraft(draft());
    if (drafted !== outbox.drafted) draw();
  });
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    save();
  });
  for (const key of document.querySelectorAll("[data-opens]")) {
    key.addEventListener("click", () => byId(key.dataset.opens).click());
    byId(key.dataset.opens).addEventListener("change", addPhotos);
  }
  byId("leave").addEventListener("click", () => {
    take(null);
    draw();
  });
  byId("notes").addEventListener("click", onItem);
  byId("restore").addEventListener("click", restore);
  byId("finish").addEventListener("click", finish);
  addEventListener("beforeunload", (event) => (shrinking || (!outbox.stored && (outbox.waiting.size || draft()))) && event.preventDefault());
}

const left = await outbox.open();
box.value = [left?.text, box.value].filter(Boolean).join(" ");
const lastSite = (left ?? outbox.lines.pop())?.site;
if (lastSite) choose(lastSite);
draft();
listen();
for (const one of document.querySelectorAll("[data-scripted]")) one.hidden = false;
for (const one of document.querySelectorAll("[data-unscripted]")) one.remove();
draw();
outbox.flush().then(() => copying ?? keepCopy("").then(drawCopy));
