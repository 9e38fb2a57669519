// Draws the typed lines around the one in hand, and says where they are kept.

const byId = (id) => document.getElementById(id);
const words = JSON.parse(byId("typing").dataset.words);
let drawn = new Map();

export function say(name, values = {}) {
  return words[name].replace(/\{(\w+)\}/g, (_, value) => values[value]);
}

export function guessed(name) {
  return name ? say("guessed", { name }) : "";
}

export function quoted(twin) {
  return `“${twin.quote}” · ${twin.about}`;
}

function whereIs(line, stored) {
  if (line.waits) return [say(stored ? "line_here" : "line_in_page"), line.removed && say("line_removing"), line.same && say("line_merging")];
  return [line.code, line.joined && say("line_merged"), line.note];
}

function itemOf(line, number, stored) {
  const item = byId("pattern").content.firstElementChild.cloneNode(true);
  const part = (name) => item.querySelector(`[data-part="${name}"]`);
  const twin = !line.waits && line.twin;
  const texts = {
    number, text: line.text, why: line.refused, caution: !line.waits && line.caution, label: ` ${say("line_label", { count: number })}`,
    where: whereIs(line, stored).filter(Boolean).join(" · "),
    body: line.body || guessed(line.guess?.body), field: line.field || line.guess?.field,
    "twin-code": twin && say("twin", twin), "twin-quote": twin && quoted(twin),
  };
  for (const [name, text] of Object.entries(texts)) part(name).textContent = text || "";
  if (twin) part("twin").querySelector("a").href = `/office/petitions/${line.id}/compare/${twin.id}`;
  else part("twin").remove();
  if (!texts.caution) part("caution").remove();
  if (!line.refused) part("refused").remove();
  if (line.locked) item.querySelector('[data-do="edit"]').remove();
  item.dataset.key = line.key;
  item.classList.toggle("waits", Boolean(line.waits));
  return item;
}

/** Leaves alone what has not changed, so that a key in it keeps the focus. */
export function fill(list, items) {
  for (const old of [...list.children]) if (!items.includes(old)) old.remove();
  items.forEach((item, at) => list.children[at] === item || list.insertBefore(item, list.children[at] ?? null));
}

export function drawLines(lines, editing, before, stored) {
  const looks = lines.map((line, at) => JSON.stringify([line, before + at, stored]));
  drawn = new Map(looks.map((look, at) => [look, drawn.get(look) ?? itemOf(lines[at], before + at + 1, stored)]));
  const items = [...drawn.values()];
  const found = lines.findIndex((line) => line.key === editing);
  const place = found < 0 ? lines.length : found;
  fill(byId("above"), items.slice(0, place));
  fill(byId("below"), items.slice(place + 1));
  byId("number").textContent = before + place + 1;
  byId("line").elements.text.setAttribute("aria-label", say("line_label", { count: before + place + 1 }));
  Object.assign(byId("before"), { hidden: !before, textContent: say("before", { count: before }) });
  byId("remove").hidden = byId("leave").hidden = found < 0;
}

function howOf({ link, refusal, waiting, saved }) {
  if (link) return refusal || say(link);
  if (waiting.size) return say([...waiting.values()].every((line) => line.refused) ? "not_yet" : "sending");
  return say(saved ? "all_sent" : "saves_itself");
}

export function drawStrip(outbox, count, notice) {
  const waiting = outbox.waiting.size;
  const here = waiting && say(outbox.stored ? "only_here" : "only_in_page", { count: waiting });
  const text = [say("recorded", { count }), here].filter(Boolean).join(", ");
  if (byId("count").textContent !== text) byId("count").textContent = text;
  byId("how").textContent = [notice && say(notice), howOf(outbox)].filter(Boolean).join(" · ");
  byId("sign-in").hidden = outbox.link !== "signed_out" || Boolean(outbox.refusal);
  byId("unstored").hidden = outbox.stored;
}

export function drawCopy(state) {
  for (const note of document.querySelectorAll("[data-copy]")) note.hidden = note.dataset.copy !== state;
}
