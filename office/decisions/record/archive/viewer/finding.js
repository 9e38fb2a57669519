// Finds words in speeches, items, votes and papers, typed with or without their marks.
"use strict";

const MOST_HITS = 200;
const AROUND = 60;

/** Letter for letter, so that a place in the folded text is the same place in the text. */
const folded = (text) => text.toLowerCase().replace(/[^\0-\x7f]/g, (letter) => (letter === "đ" ? "d" : letter.normalize("NFD")[0]));

function searchable(thing, parts) {
  const text = parts.filter(Boolean).join(" · ").normalize("NFC").replace(/\s+/g, " ");
  return { thing, text, plain: folded(text) };
}

let everything;
function index() {
  return (everything ??= [
    ...SESSION.moments.map((one) => searchable(one, [one.said, one.title, ...(one.notes ?? []), one.verdict, one.kicker])),
    ...SESSION.papers.map((one) => searchable(one, [one.notation, one.abstract, one.text])),
  ]);
}

/** Returns where the phrase stands, or else the first of its words if each begins a word. */
function placeIn(plain, terms) {
  const start = (term) => plain.search(new RegExp(`(?<![a-z0-9])${term.replace(/[^a-z0-9 ]/g, "\\$&")}`));
  const phrase = terms.join(" ");
  if (start(phrase) >= 0) return { from: start(phrase), length: phrase.length, exact: true };
  return terms.every((term) => start(term) >= 0) ? { from: start(terms[0]), length: terms[0].length, exact: false } : undefined;
}

function hitRow({ thing, text, from, length }) {
  const to = from + length;
  const before = from > AROUND ? text.slice(from - AROUND, from).replace(/^\S* ?/, "…\u00a0") : text.slice(0, from);
  const after = text.length > to + AROUND ? text.slice(to, to + AROUND).replace(/ ?\S*$/, "\u00a0…") : text.slice(to);
  const excerpt = [before, element("mark", {}, text.slice(from, to)), after];
  if (thing.files) {
    const file = thing.files.find((one) => one.endsWith(".pdf")) ?? thing.files[0];
    return row(element("a", { href: file }), file.split(".").pop().toUpperCase(), thing.abstract, ...excerpt);
  }
  const spoken = from < (thing.said?.length ?? 0) && thing.words?.[text.slice(0, from).split(" ").length - 1];
  const key = element("button");
  key.addEventListener("click", () => seek(spoken ? Math.min(thing.at + Math.ceil(spoken[1] * 1000), thing.until) : thing.at));
  key.addEventListener("click", () => document.body.classList.remove("finding"));
  return row(key, `${hour(thing.at)} ${stamp(thing.at).slice(8, 10)}/${stamp(thing.at).slice(5, 7)}`, thing.label, ...excerpt);
}

function find() {
  const terms = folded(byId("find").value.normalize("NFC")).split(/\s+/).filter(Boolean);
  document.body.classList.toggle("finding", terms.length > 0);
  if (!terms.length) {
    listMoments();
    return player.sitting && show(player.at);
  }
  const hits = index().map((one) => ({ ...one, ...placeIn(one.plain, terms) })).filter((one) => "from" in one);
  hits.sort((one, other) => other.exact - one.exact);
  byId("list-title").textContent = word(hits.length > MOST_HITS ? "found_many" : "found", { count: hits.length, most: MOST_HITS });
  byId("list").replaceChildren(...hits.slice(0, MOST_HITS).map(hitRow));
  byId("list").scrollTop = 0;
}

byId("find").addEventListener("input", find);
