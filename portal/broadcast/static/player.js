// Plays the broadcast after a press. A browser that can't play HLS itself then loads hls.js.
(() => {
  const ASK_MS = 3000, FULL_MS = 20000, ANSWER_MS = 10000, WEAK_MS = 6000, STUCK_MS = 20000, MISSES = 3;
  const box = document.getElementById("player"), words = box.dataset;
  const media = box.querySelector("video,audio"), note = box.querySelector("b"), mode = media.localName;
  const [key, enlarge] = box.querySelectorAll("button");
  const fullScreen = mode === "video" && (media.requestFullscreen || media.webkitEnterFullscreen);
  let native = !!media.canPlayType("application/vnd.apple.mpegurl");
  let seat = "", source = "", act, told, hls, library, request, timer, misses, moved, origin;

  function say(state, next, value) {
    const text = state ? words[state].replace("{value}", value) : "";
    if (note.textContent !== text) note.textContent = text;
    if (act !== next) key.textContent = words[(act = next)];
    key.classList.toggle("gold", act !== "stop");
    box.classList.toggle("on", state === "on");
    enlarge.hidden = !(fullScreen && source);
  }

  // Also drops what the browser has buffered, and the last picture.
  function unload() {
    if (hls) hls.destroy();
    hls = origin = null;
    source = "";
    media.removeAttribute("src");
    media.load();
    if (document.fullscreenElement) document.exitFullscreen();
  }

  function stop(state) {
    clearTimeout(timer);
    if (request) request.abort();
    unload();
    say(state, "play");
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
    const unseen = mode === "video" && told.unseen;
    if (media.error) say("lost", "retry");
    else if (delay > Math.max(60, told.delay + 30)) say("behind", "back", Math.round(delay / 60));
    else if (media.paused) say("ready", "play");
    else if (Date.now() - moved > WEAK_MS) say("weak", "stop");
    else if (!origin) say("asking", "stop");
    else if (told.unheard) say(unseen ? "nothing" : "unheard", "stop", told.unheard);
    else if (unseen) say("unseen", "stop", unseen);
    else say("on", "stop", told.delay + 10 * Math.max(0, Math.round((delay - told.delay) / 10)));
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
    const address = `/broadcast/${seat}/${told.run}-${mode}.m3u8`;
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
    request.send(`seat=${seat}`);
  }

  key.addEventListener("click", () => {
    if (act === "stop") return stop();
    if (act === "play" && source) return play();
    stop(); // its `load` within a press lets a phone play later
    misses = 0;
    say("asking", "stop");
    ask();
  });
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
