// Plays a speech beside its words. Without this script the browser's own player and the forms work.

const BACK = 5;
const LEAD = 1.5; // a doubtful word is judged by those before it
const DRIFT = 0.4;

const form = document.getElementById("words");
const player = document.querySelector(".player");
const sound = player?.querySelector("audio");
const film = player?.querySelector("video");
const words = [...form.querySelectorAll("[data-at]")];
const doubts = [...document.querySelectorAll("[data-doubt]")];

function moveMark(name, selector, to) {
  const marked = document.querySelector(`${selector}.${name}`);
  if (marked === to) return false;
  marked?.classList.remove(name);
  to?.classList.add(name);
  return true;
}

function showWordAt(second) {
  const word = words.filter((one) => Number(one.dataset.at) <= second + 0.01).pop() ?? null;
  const passage = word?.closest(".passage") ?? null;
  moveMark("now", "[data-at]", word);
  const typing = document.activeElement?.matches("textarea");
  if (moveMark("on", ".passage", passage) && !typing) passage?.scrollIntoView({ block: "nearest" });
}

function listenFrom(second) {
  sound.currentTime = Math.max(0, second);
  sound.play().catch(() => {});
}

function visit(doubt) {
  moveMark("now", ".doubts li", doubt.parentElement);
  doubt.scrollIntoView({ block: "nearest" });
  if (sound) listenFrom(Number(doubt.dataset.doubt) - LEAD);
  else showWordAt(Number(doubt.dataset.doubt));
}

const ACTS = {
  back: () => listenFrom(sound.currentTime - BACK),
  play: () => (sound.paused ? sound.play().catch(() => {}) : sound.pause()),
  slow(key) {
    sound.playbackRate = sound.playbackRate === 1 ? 0.8 : 1;
    key.setAttribute("aria-pressed", String(sound.playbackRate !== 1));
  },
  doubt: () => visit(doubts[(doubts.findIndex((one) => one.parentElement.matches(".now")) + 1) % doubts.length]),
};

function showFilm() {
  const wanted = Number(film.dataset.from) + sound.currentTime;
  if (!film.seeking && Math.abs(film.currentTime - wanted) > DRIFT) film.currentTime = wanted;
  film.playbackRate = sound.playbackRate;
  if (sound.paused) film.pause();
  else if (film.paused && !film.ended) film.play().catch(() => {});
}

function showPlace() {
  const [now, key] = [sound.currentTime, player.querySelector('[data-do="play"]')];
  form.elements.at.value = now.toFixed(2);
  key.textContent = sound.paused ? key.dataset.play : key.dataset.pause;
  player.querySelector("[data-now]").textContent = `${Math.floor(now / 60)}:${String(Math.floor(now % 60)).padStart(2, "0")}`;
  player.querySelector("#heard rect").setAttribute("width", `${(100 * now) / Number(player.dataset.length)}%`);
  showWordAt(now);
  if (film) showFilm();
}

function setUpPlayer() {
  sound.controls = false;
  player.querySelector(".deck").hidden = false;
  // The office plays one thing at a time, but this film belongs to this sound.
  addEventListener("play", (event) => event.stopPropagation(), true);
  for (const type of ["timeupdate", "playing", "pause"]) sound.addEventListener(type, showPlace);
  // Syllables follow each other faster than `timeupdate`.
  setInterval(() => sound.paused || showWordAt(sound.currentTime), 80);
  sound.addEventListener("error", () => { player.querySelector("[data-unplayable]").hidden = false; });
  const outline = player.querySelector(".outline");
  outline.addEventListener("click", ({ offsetX }) => listenFrom((Number(player.dataset.length) * offsetX) / outline.clientWidth));
  document.addEventListener("click", ({ target }) => {
    const [key, place] = [target.closest("[data-do]"), target.closest(".passage :is([data-at], [data-from])")];
    if (key) ACTS[key.dataset.do](key);
    else if (place) listenFrom(Number(place.dataset.at ?? place.dataset.from));
  });
  addEventListener("keydown", (event) => {
    const act = { F2: ACTS.back, F4: ACTS.play }[event.key];
    if (act === undefined || event.altKey || event.ctrlKey) return;
    event.preventDefault();
    act();
  });
  sound.currentTime = Number(form.elements.at.value);
  if (film) showFilm();
}

/** A double click opens the passage with that word chosen, ready to be typed over. */
function correct(word) {
  const passage = word.closest(".passage");
  const field = passage.querySelector("textarea");
  if (field === null) return;
  passage.querySelector("details").open = true;
  sound?.pause();
  field.focus();
  if (field.value !== field.defaultValue) return;
  const all = [...passage.querySelectorAll("[data-at]")];
  const start = all.slice(0, all.indexOf(word)).reduce((sum, one) => sum + one.textContent.length + 1, 0);
  field.setSelectionRange(start, start + word.textContent.length);
}

if (sound) setUpPlayer();
if (Number(form.elements.at.value) > 0) showWordAt(Number(form.elements.at.value));
form.addEventListener("dblclick", ({ target }) => target.matches("[data-at]") && correct(target));
for (const doubt of doubts) {
  doubt.addEventListener("click", (event) => {
    event.preventDefault();
    visit(doubt);
  });
}
