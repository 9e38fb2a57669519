// Plays the broadcast after a press. A browser that can't play HLS itself then loads hls.js.
// A weak line steps down from picture to sound to text. `data-lag` tells live.js how late it plays.
(() => {
  const ASK_MS = 3000, FULL_MS = 20000, ANSWER_MS = 10000, WEAK_MS = 6000, STUCK_MS = 20000, MISSES = 3;
  const TICK_MS = 1000, STARVED_TICKS = 12;
  const box = document.getElementById("player"), words = box.dataset;
  const media = box.querySelector("video,audio"), note = box.querySelector("b"), reason = box.querySelector("em"), mode = media.localName;
  const [key, enlarge] = box.querySelectorAll("button");
  const fullScreen = mode === "video" && (media.requestFullscreen || media.webkitEnterFullscreen);
  let native = !!media.canPlayType("application/vnd.apple.mpegurl");
  let seat = "", source = "", act, told, hls, library, request, timer, misses, moved, origin;
  let wanted = mode, starved = 0;

  function say(state, next, value) {
    const text = state ? words[state].replace("{value}", value) : "";
    if (note.textContent !== text) note.textContent = text;
    const blind = mode === "video" && !!source && told.mode === "audio";
    const why = blind ? words[wanted === "audio" ? "lighter" : "crowded"] : "";
    if (reason.textContent !== why) reason.textContent = why;
    box.classList.toggle("blind", blind || state === "thin" || state === "full");
    if (act !== next) key.textContent = words[(act = next)];
    key.classList.toggle("gold", act !== "stop");
    box.classList.toggle("on", state === "on");
    enlarge.hidden = !(fullScreen && source) || blind;
  }

  // Also drops what the browser has buffered, and the last picture.
  function unload() {
    if (hls) hls.destroy();
    hls = origin = null;
    source = "";
    delete words.lag;
    media.removeAttribute("src");
    media.load();
    if (document.fullscreenElement) document.exitFullscreen();
  }

  function stop(state, next) {
    clearTimeout(timer);
    if (request) request.abort();
    unload();
    say(state, next || "play");
  }

  function play() {
    moved = Date.now();
    Promise.resolve(media.play()).catch(() => source && report());
  }

  function loadLibrary() {
    if (library) return;
    library = document.head.appendChild(document.createElement("script"));
    library.onerror = () => (library = null);
    library.onload = () => window.Hls || stop("unable");
    library.src = words.library;
  }

  function load(address) {
    unload();
    if (native) media.src = address;
    else if (!window.Hls) return;
    else if (!Hls.isSupported()) return stop("unable");
    else {
      hls = new Hls({ enableWorker: false, backBufferLength: 30 }); // our policy forbids its worker
      hls.loadSource(address);
      hls.attachMedia(media);
    }
    source = address;
    play();
  }

  function report() {
    const delay = told.delay + (origin ? (Date.now() - origin) / 1000 - media.currentTime : 0);
    const unseen = told.mode === "video" && told.unseen;
    if (origin && !media.paused) words.lag = delay;
    else delete words.lag;
    if (media.error) say("lost", "retry");
    else if (delay > Math.max(60, told.delay + 30)) say("behind", "back", Math.round(delay / 60));
    else if (media.paused) say("ready", "play");
    else if (Date.now() - moved > WEAK_MS) say("weak", "stop");
    else if (!origin) say("asking", "stop");
    else if (told.unheard) say(unseen ? "nothing" : "unheard", "stop", told.unheard);
    else if (unseen) say("unseen", "stop", unseen);
    else say("on", "stop", told.delay + 10 * Math.max(0, Math.round((delay - told.delay) / 10)));
  }

  // Counts seconds without progress, and forgives slowly. A portal that is away is no weak line.
  function tick() {
    if (!source || media.paused || misses || document.hidden) return;
    starved = Date.now() - moved > TICK_MS ? starved + 1 : Math.max(0, starved - 0.25);
    if (starved < STARVED_TICKS) return;
    if (told.mode === "audio") return stop("thin", "retry");
    begin("audio");
  }

  function begin(next) {
    stop(); // its `load` within a press lets a phone play later
    wanted = next;
    misses = starved = 0;
    say("asking", "stop");
    ask();
  }

  function take(answer) {
    timer = setTimeout(ask, answer.state === "full" ? FULL_MS * (1 + Math.random()) : ASK_MS);
    seat = answer.seat || seat;
    misses = answer.state === "lost" ? misses + 1 : 0;
    if (misses && misses < MISSES) return; // a hub that nobody has asked needs a moment
    told = answer;
    if (!native && told.run) loadLibrary();
    if (told.state !== "on") {
      if (source) unload();
      return say(told.state, misses ? "retry" : "stop", told.delay);
    }
    const address = `/broadcast/${seat}/${told.run}-${told.mode}.m3u8`;
    const stuck = media.error || (!media.paused && Date.now() - moved > STUCK_MS);
    if (address === source && media.error && !origin && window.MediaSource) native = false;
    if (address !== source || stuck) load(address);
    if (source) report();
  }

  function ask() {
    request = new XMLHttpRequest();
    request.open("POST", "/broadcast/seat");
    request.responseType = "json";
    request.timeout = ANSWER_MS;
    request.onload = request.onerror = request.ontimeout = () => take((request.status === 200 && request.response) || { state: "lost" });
    request.setRequestHeader("content-type", "application/x-www-form-urlencoded");
    request.send(`seat=${seat}&mode=${wanted}`);
  }

  key.addEventListener("click", () => {
    if (act === "stop") return stop();
    if (act === "play" && source) return play();
    begin(mode);
  });
  setInterval(tick, TICK_MS);
  media.addEventListener("timeupdate", () => (moved = Date.now()));
  media.addEventListener("pause", () => source && report());
  media.addEventListener("playing", () => {
    origin = origin || Date.now() - media.currentTime * 1000;
    report();
  });
  enlarge.addEventListener("click", () => fullScreen.call(media));
  say("", "play");
  key.hidden = false;
})();
