// Keeps the moment that is shown, and moves it by clock, slider, list and address.
"use strict";

const SPEEDS = [1, 2, 10, 60];
const HEARD_UP_TO = 2;
const TICK = 100;
const sound = byId("sound");
const player = { at: 0, sitting: undefined, moments: [], shown: undefined, heard: undefined, speed: 1, timer: 0, ticked: 0 };

const sittingAt = (at) => SESSION.sittings.findLast((one) => one.at <= at) ?? SESSION.sittings[0];
const itemScenes = new Map(Object.entries(SESSION.items).map(([place, title]) =>
  [Number(place), { kind: "item", kicker: word("item", { place }), title }]));

function listMoments() {
  byId("list-title").textContent = word("in_the_room");
  byId("list").replaceChildren(...player.moments.map((one) => {
    const key = element("button", { class: one.kind });
    key.addEventListener("click", () => seek(one.at));
    const said = one.said && `“${one.said.slice(0, 90)}${one.said.length > 90 ? " …" : ""}”`;
    return row(key, hour(one.at), one.label, said || one.detail);
  }));
}

function enter(sitting) {
  player.sitting = sitting;
  player.moments = SESSION.moments.filter((one) => sittingAt(one.at) === sitting && one.at >= sitting.at && one.at <= sitting.until);
  byId("scrub").max = Math.ceil((sitting.until - sitting.at) / 1000);
  markCurrent(byId("sittings").children, byId("sittings").children[SESSION.sittings.indexOf(sitting)]);
  drawTrack(sitting, player.moments);
  if (!byId("find").value.trim()) listMoments();
}

function followList(index) {
  const keys = byId("list").querySelectorAll("button");
  if (byId("find").value.trim() || !keys[index] || keys[index].hasAttribute("aria-current")) return;
  markCurrent(keys, keys[index]);
  byId("list").scrollTop = keys[index].offsetTop - byId("list").clientHeight / 2;
}

function showTime(at, sitting) {
  const day = { weekday: "long", day: "numeric", month: "numeric", year: "numeric", timeZone: "UTC" };
  const locale = document.documentElement.lang === "vi" ? "vi" : "en-GB";
  byId("clock").textContent = stamp(at).slice(11);
  byId("day").textContent = new Date(at + HALL_AHEAD).toLocaleDateString(locale, day);
  byId("scrub").value = (at - sitting.at) / 1000;
  byId("scrub").setAttribute("aria-valuetext", stamp(at).slice(11));
  byId("needle").setAttribute("x", `${(100 * (at - sitting.at)) / Math.max(1, sitting.until - sitting.at)}%`);
}

function show(wanted) {
  const sitting = sittingAt(wanted);
  if (sitting !== player.sitting) enter(sitting);
  const at = (player.at = Math.min(Math.max(wanted, sitting.at), sitting.until));
  const index = player.moments.findLastIndex((one) => one.at <= at);
  const moment = player.moments[index];
  const over = moment.kind === "speech" && moment.until < at && player.heard !== moment;
  const scene = over ? itemScenes.get(moment.place) ?? player.moments[0] : moment;
  if (scene !== player.shown) drawWall((player.shown = scene));
  followWords(scene, player.heard === scene ? sound.currentTime : (at - scene.at) / 1000);
  for (const span of byId("track").querySelectorAll("g")) span.classList.toggle("now", Number(span.dataset.place) === moment.place);
  followList(index);
  showTime(at, sitting);
  listen(scene);
}

function listen(scene) {
  const heard = player.timer && player.speed <= HEARD_UP_TO && scene.clip ? scene : undefined;
  if (heard === player.heard) return;
  player.heard = heard;
  if (!heard) return sound.pause();
  sound.src = heard.clip.split("/").map(encodeURIComponent).join("/");
  sound.currentTime = (player.at - heard.at) / 1000;
  sound.playbackRate = player.speed;
  sound.play().catch((why) => { if (why.name !== "AbortError") byId("told").textContent = word("no_sound"); });
}

function seek(at) {
  player.heard = undefined;
  sound.pause();
  byId("told").textContent = "";
  show(at);
}

function tick() {
  const before = player.ticked;
  player.ticked = performance.now();
  const sounding = player.heard && !sound.paused && !sound.ended && !sound.error;
  if (player.heard && !sounding && player.at > player.heard.until) player.heard = undefined;
  const at = sounding ? player.heard.at + sound.currentTime * 1000 : player.at + (player.ticked - before) * player.speed;
  if (at < player.sitting.until) return show(at);
  const next = SESSION.sittings[SESSION.sittings.indexOf(player.sitting) + 1];
  if (!next) togglePlay();
  seek(next?.at ?? at);
}

function togglePlay() {
  clearInterval(player.timer);
  player.timer = player.timer ? 0 : setInterval(tick, TICK);
  player.ticked = performance.now();
  byId("play").textContent = word(player.timer ? "pause" : "play");
  seek(player.at);
}

function changeSpeed() {
  player.speed = SPEEDS[(SPEEDS.indexOf(player.speed) + 1) % SPEEDS.length];
  byId("speed").textContent = word("speed", player);
  seek(player.at);
}

function goTo(moment, otherwise) {
  if (moment) seek(moment.at);
  else byId("told").textContent = word(otherwise);
}

async function giveLink() {
  // To the millisecond: a result and the next item may lie within one second.
  history.replaceState(null, "", `#${new Date(player.at + HALL_AHEAD).toISOString().slice(0, -1)}`);
  const copied = await navigator.clipboard?.writeText(location.href).then(() => true, () => false);
  byId("told").textContent = word(copied ? "link_copied" : "link_here", { link: `index.html${location.hash}` });
}

const addressed = () => Date.parse(`${location.hash.slice(1)}+07:00`) || SESSION.sittings[0].at;

function begin() {
  byId("sittings").append(...SESSION.sittings.map((one) => element("button", {}, one.label)));
  SESSION.sittings.forEach((one, index) => byId("sittings").children[index].addEventListener("click", () => seek(one.at)));
  const acts = {
    play: togglePlay,
    speed: changeSpeed,
    link: giveLink,
    previous: () => goTo(SESSION.moments.findLast((one) => one.kind === "item" && one.at < player.at - (player.timer ? 2000 * player.speed : 0)), "no_item"),
    next: () => goTo(SESSION.moments.find((one) => one.kind === "result" && one.at > player.at), "no_vote"),
  };
  for (const [id, act] of Object.entries(acts)) byId(id).addEventListener("click", act);
  byId("scrub").addEventListener("input", () => seek(Math.min(player.sitting.at + byId("scrub").value * 1000, player.sitting.until)));
  addEventListener("hashchange", () => seek(addressed()));
  addEventListener("resize", () => { drawTrack(player.sitting, player.moments); show(player.at); });
  seek(addressed());
}

if (SESSION.sittings.length) begin();
else {
  drawWall({ kind: "sitting", title: word("no_sitting") });
  for (const control of document.querySelectorAll("footer button, #scrub")) control.disabled = true;
}
