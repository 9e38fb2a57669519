// Types a meeting line after line. No key ever waits for the hub; without this script the form sends each line.
import { dropCopy, keepCopy, keepCount, keptCount } from "./typing-copy.js";
import { newKey, Outbox } from "./typing-outbox.js";
import { drawCopy, drawLines, drawStrip, guessed, quoted, say } from "./typing-view.js";

const PAUSE_MS = 350;
const byId = (id) => document.getElementById(id);
const [root, form, twinNote] = ["typing", "line", "twin"].map(byId);
const box = form.elements.text;
const picks = [form.elements.body, form.elements.field];
const labels = picks.map((pick) => pick.options[0].text);
const outbox = new Outbox(root.dataset.meeting, JSON.parse(root.dataset.lines), draw);
const hint = { timer: 0, busy: false, guess: null, twin: null, same: 0, turn: 0 };
let editing = form.elements.key.value; // the key of an earlier line in hand
let fresh = {}; // the new line, put aside meanwhile
let removed = null;
let notice = "";
let before = outbox.sent ? 0 : await keptCount().catch(() => 0);
let counted = null;
let copying = null;
let finished = false;

const lineOf = (key) => outbox.lines.find((line) => line.key === key);
const inHand = () => ({ text: box.value.trim(), body: picks[0].value, field: picks[1].value, same: hint.same, guess: hint.guess });

function corrected() {
  const [held, old] = [inHand(), lineOf(editing)];
  return ["text", "body", "field"].some((name) => held[name] !== old?.[name]) || held.same;
}

function draft() {
  if (editing && corrected()) return { fresh, editing, edited: inHand() };
  const line = editing ? fresh : inHand();
  return line.text ? { fresh: line } : null;
}

function keepInSight() {
  requestAnimationFrame(() => document.activeElement === box && form.scrollIntoView({ block: "nearest" }));
}

function draw() {
  if (outbox.sent) before = 0;
  const { lines } = outbox;
  // In the copy, a correction of a line that the hub has is among those counted before.
  const earlier = Math.max(0, before - [...outbox.waiting.values()].filter((line) => line.known).length);
  drawLines(lines, editing, earlier, outbox.stored);
  if (notice === "cannot_finish" && outbox.token && !(outbox.link || outbox.waiting.size || draft())) notice = "";
  drawStrip(outbox, earlier + lines.length, notice);
  byId("restore").hidden = !removed;
  keepInSight();
  if (finished || !outbox.token) return;
  copying ??= keepCopy(outbox.token).then(drawCopy);
  if (counted !== outbox.sent.length) keepCount((counted = outbox.sent.length)).catch(() => {});
}

function drawHint() {
  picks.forEach((pick, at) => { pick.options[0].text = guessed(hint.guess?.[pick.name]) || labels[at]; });
  twinNote.hidden = !hint.twin;
  if (!hint.twin) return;
  twinNote.querySelector("b").textContent = say("twin", hint.twin);
  twinNote.querySelector("b + span").textContent = quoted(hint.twin);
  twinNote.querySelector("a").href = `/office/petitions/${hint.twin.id}`;
  twinNote.querySelector("button").setAttribute("aria-pressed", String(Boolean(hint.same)));
  keepInSight();
}

/** Asks in a pause, one question at a time; an answer for another line is thrown away. */
function askSoon() {
  clearTimeout(hint.timer);
  hint.timer = setTimeout(async () => {
    if (hint.busy) return askSoon();
    if (!outbox.token) return;
    const [turn, text] = [hint.turn, box.value.trim()];
    hint.busy = true;
    const told = text ? await outbox.ask("hint", { text, without: lineOf(editing)?.id ?? "" }).catch(() => ({})) : {};
    hint.busy = false;
    if (turn !== hint.turn) return;
    Object.assign(hint, { guess: told.guess, twin: hint.same && hint.twin ? hint.twin : told.twin });
    drawHint();
  }, PAUSE_MS);
}

function choose(line) {
  for (const pick of picks) {
    const value = line[pick.name] ?? "";
    if (![...pick.options].some((option) => option.value === value)) pick.add(new Option(value));
    pick.value = value;
  }
}

/** Puts an earlier line into the box, or without a key the new one. */
function take(key, line = key ? lineOf(key) : fresh) {
  editing = key;
  box.value = line.text ?? "";
  choose(line);
  Object.assign(hint, { guess: line.guess, twin: null, same: 0, turn: hint.turn + 1 });
  drawHint();
  box.focus();
  if (box.value) askSoon();
}

/** Leaves the line in hand for another. A correction is kept; a new line only when it is `complete`. */
function go(key, complete = false) {
  const [held, old] = [inHand(), lineOf(editing)];
  const saved = held.text && (editing ? corrected() : complete) && { ...old, ...held, removed: false, key: editing || newKey() };
  if (!editing) fresh = saved ? {} : held;
  take(key);
  notice = "";
  if (saved) outbox.put(saved, draft());
  else outbox.keepDraft(draft());
  draw();
}

function step(by) {
  const keys = [...outbox.lines.filter((line) => !line.locked).map((line) => line.key), ""];
  const next = keys[keys.indexOf(editing) + by];
  if (next !== undefined) go(next);
  return next !== undefined;
}

function remove() {
  const line = { key: editing, ...(lineOf(editing) ?? inHand()) };
  take("");
  [removed, notice] = [outbox.put({ ...line, removed: true }, draft()), "line_removed"];
  draw();
}

function restore() {
  outbox.put({ ...removed, removed: false, known: false }, draft());
  [removed, notice] = [null, ""];
  box.focus();
  draw();
}

/** Gives up a correction. */
function leave() {
  take("");
  go("");
}

function enter() {
  if (editing && !box.value.trim()) remove();
  else go("", true);
}

/** The arrows leave a text only at its ends, or while an earlier line is as it was. */
function atEdge(end) {
  const untouched = editing && box.value === lineOf(editing)?.text && box.selectionStart === box.value.length;
  return untouched || (box.selectionStart === end && box.selectionEnd === end);
}

function press(event) {
  // An input method for Vietnamese ends its word with Enter.
  if (event.isComposing || event.keyCode === 229 || event.shiftKey || event.altKey) return;
  const { key } = event;
  if (key === "Enter") enter();
  else if (key === "Escape" && editing) leave();
  else if (key === "d" && (event.ctrlKey || event.metaKey)) copyChoice();
  else if (!(key === "ArrowUp" ? atEdge(0) && step(-1) : key === "ArrowDown" && atEdge(box.value.length) && step(1))) return;
  event.preventDefault();
}

function copyChoice() {
  const { lines } = outbox;
  const last = lines[(editing ? lines.findIndex((line) => line.key === editing) : lines.length) - 1];
  if (last) choose({ body: last.body || last.guess?.body, field: last.field || last.guess?.field });
  outbox.keepDraft(draft());
}

function onLine(event) {
  const what = event.target.closest("[data-do]")?.dataset.do;
  if (!what) return;
  event.preventDefault();
  const { key, text, body, field } = lineOf(event.target.closest("li").dataset.key);
  if (what === "edit") return go(key);
  if (what === "anew") outbox.put({ key: newKey(), text, body, field }, draft());
  outbox.drop(key);
  draw();
}

/** A meeting is finished only when the hub has every line; then the laptop keeps nothing. */
async function finish(event) {
  event.preventDefault();
  if (editing) go("");
  go("", true);
  await outbox.flush();
  outbox.token = ""; // ask whether the hub is there, and the sign-in alive
  await outbox.flush();
  finished = !(outbox.link || outbox.waiting.size || draft());
  notice = finished ? "" : "cannot_finish";
  draw();
  if (!finished) return;
  await copying;
  await Promise.all([dropCopy().catch(() => {}), outbox.keepDraft(null)]);
  event.target.elements.token.value = outbox.token;
  event.target.submit();
}

function listen() {
  box.addEventListener("keydown", press);
  box.addEventListener("input", askSoon);
  form.addEventListener("input", () => outbox.keepDraft(draft()));
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    if (event.submitter?.id === "remove") remove();
    else enter();
  });
  byId("leave").addEventListener("click", (event) => {
    event.preventDefault();
    leave();
  });
  twinNote.querySelector("button").addEventListener("click", () => {
    hint.same = hint.same ? 0 : hint.twin.id;
    drawHint();
    box.focus();
  });
  root.addEventListener("click", onLine);
  byId("restore").addEventListener("click", restore);
  byId("finish").addEventListener("submit", finish);
  addEventListener("beforeunload", (event) => !outbox.stored && (outbox.waiting.size || draft()) && event.preventDefault());
}

/** A draft of the last visit comes back; what was typed while the page opened follows it. */
function resume(left) {
  const early = box.value;
  if (editing) return void (fresh = left?.fresh ?? {});
  fresh = { ...left?.fresh, text: [left?.fresh.text, early].filter(Boolean).join(" ") };
  if (left?.editing && !early) take(left.editing, left.edited);
  else take("");
}

resume(await outbox.open());
listen();
for (const one of document.querySelectorAll("[data-scripted]")) one.hidden = false;
draw();
outbox.flush().then(() => copying ?? keepCopy("").then(drawCopy));
