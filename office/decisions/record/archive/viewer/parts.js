// What the page's scripts share. They are plain scripts, since a page on a disk loads no modules.
"use strict";

const HALL_AHEAD = 7 * 3600e3;
const byId = (id) => document.getElementById(id);
const word = (key, values = {}) => SESSION.words[`archive.page_${key}`]
  .replace(/\{(\w+):([^{}|]*)\|([^{}|]*)\}/g, (_, name, one, other) => (String(values[name]) === "1" ? one : other))
  .replace(/\{(\w+)\}/g, (_, name) => values[name]);
const stamp = (at) => new Date(at + HALL_AHEAD).toISOString().slice(0, 19);
const hour = (at) => stamp(at).slice(11, 16);

function filled(made, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, value);
  made.append(...children.filter((child) => child !== "" && child !== undefined && child !== false));
  return made;
}

const element = (tag, attributes = {}, ...children) => filled(document.createElement(tag), attributes, children);
const drawn = (tag, attributes = {}, ...children) =>
  filled(document.createElementNS("http://www.w3.org/2000/svg", tag), attributes, children);

function verdictSign(passed, place = {}) {
  const disc = drawn("circle", { class: passed ? "disc passed" : "disc", cx: 10, cy: 10, r: 10 });
  const sign = drawn("path", { class: "sign", d: passed ? "M5.5 10.5l3.2 3.2L14.5 7" : "M6 6l8 8M14 6l-8 8" });
  return drawn("svg", { viewBox: "0 0 20 20", "aria-hidden": true, ...place }, disc, sign);
}

/** A line of the list: something in the margin, a heading and what stands under it. */
function row(control, margin, label, ...detail) {
  control.append(element("small", {}, margin), element("span", {}, element("b", {}, label), element("small", {}, ...detail)));
  return element("li", {}, control);
}

function markCurrent(controls, current) {
  for (const one of controls) {
    if (one === current) one.setAttribute("aria-current", "true");
    else one.removeAttribute("aria-current");
  }
}

document.documentElement.dataset.theme = matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light";
for (const key of document.querySelectorAll("[data-opens]")) {
  key.addEventListener("click", () => byId(key.dataset.opens).showModal());
}
