// Draws a moment as the hall saw it, and a sitting as a track.
"use strict";

function bar([choice, name, count, total]) {
  const length = element("i", { class: choice });
  length.style.width = `${(100 * count) / total}%`;
  return element("li", {}, element("span", {}, name), element("b", {}, String(count)), length);
}

function drawWall(moment) {
  const item = moment.place && moment.kind !== "item" && moment.kicker ? word("item", moment) : "";
  const [first, ...notes] = (moment.notes ?? []).filter(Boolean).map((note) => element("p", { class: "note" }, note));
  const words = moment.words?.flatMap(([text]) => [element("span", {}, text), " "]) ?? [moment.said];
  byId("wall").className = `wall ${moment.kind}`;
  byId("wall").replaceChildren();
  filled(byId("wall"), {}, [
    element("p", { class: "kicker" }, [moment.kicker, item].filter(Boolean).join(" · ")),
    element("h2", {}, moment.title),
    moment.verdict && element("p", { class: "verdict" }, verdictSign(moment.passed), moment.verdict),
    first,
    moment.bars && element("ul", {}, ...moment.bars.map(bar)),
    ...notes,
    moment.said && element("p", { class: "said" }, ...words),
  ]);
}

function followWords(moment, seconds) {
  const spans = byId("wall").querySelectorAll(".said span");
  const now = spans[(moment.words ?? []).findLastIndex(([, start]) => start <= seconds)];
  if (!now || now.className) return;
  for (const span of spans) span.className = span === now ? "now" : "";
  byId("wall").scrollTop = now.offsetTop - byId("wall").clientHeight * 0.7;
}

/** Returns the stretches in which one item was under way. */
function itemSpans(sitting, moments) {
  const starts = moments.filter((one, index) => one.place !== moments[index - 1]?.place);
  const spans = starts.map((one, index) => ({ ...one, until: starts[index + 1]?.at ?? sitting.until }));
  return spans.filter((one) => one.place);
}

function hourMarks(sitting, width) {
  const least = ((sitting.until - sitting.at) * 90) / width;
  const step = [1, 5, 15, 30, 60, 120, 360].map((minutes) => minutes * 60e3).find((one) => one >= least) ?? least;
  const marks = [];
  for (let at = Math.ceil((sitting.at + least / 4) / step) * step; at < sitting.until - least / 4; at += step) marks.push(at);
  return marks;
}

function drawTrack(sitting, moments) {
  const width = byId("track").getBoundingClientRect().width;
  const x = (at) => (width * (at - sitting.at)) / Math.max(1, sitting.until - sitting.at);
  const across = (one) => ({ x: x(one.at), width: Math.max(2, x(one.until) - x(one.at) - 1) });
  const item = (one) =>
    drawn("g", { "data-place": one.place },
      drawn("rect", { class: "span", y: 57, height: 28, ...across(one) }),
      across(one).width > 20 && drawn("text", { x: x((one.at + one.until) / 2), y: 76 }, String(one.place)));
  const of = (kind) => moments.filter((one) => one.kind === kind);
  byId("track").replaceChildren(
    ...itemSpans(sitting, moments).map(item),
    ...of("speech").map((one) => drawn("rect", { class: "speech", y: 36, height: 16, ...across(one) })),
    ...of("result").map((one) => verdictSign(one.passed, { x: x(one.at) - 7, y: 8, width: 14, height: 14 })),
    ...hourMarks(sitting, width).map((at) => drawn("text", { class: "hour", x: x(at), y: 102 }, hour(at))),
    drawn("svg", { class: "needle", id: "needle" }, drawn("path", { d: "M0 3v86h-8v9l8 6l8-6v-9h-8" })),
  );
}
