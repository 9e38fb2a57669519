// Puts the regions that the portal has drawn into the page. Without a stream it polls.
(() => {
  const SILENT_MS = 50000, AGAIN_MS = 5000, FETCH_MS = 15000, MINUTE_MS = 60000, HALL_OFFSET_MS = 7 * 3600000;
  const IN_STEP = ["live-floor", "live-note", "live-captions"], STEP_MS = 250, MOST_VERSIONS = 60;
  const controls = document.getElementById("live-controls");
  if (!window.EventSource || !window.fetch) return;
  const words = controls.dataset, key = controls.querySelector("button"), note = controls.querySelector("span");
  const player = document.getElementById("player"), past = {}, shown = {};
  let source, timer, state, heard, heading, turn = 0;

  function say(next) {
    state = next;
    const minutes = heard ? Math.floor((Date.now() - heard) / MINUTE_MS) : 0;
    const at = heard ? new Date(heard + HALL_OFFSET_MS).toISOString().slice(11, 16) : words.drawn;
    const text = words[state === "paused" && minutes ? "behind" : state].replace("{at}", at).replace("{minutes}", minutes);
    const label = { following: words.pause, paused: words.resume, lost: words.retry }[state];
    note.setAttribute("aria-live", state === "paused" ? "off" : "polite");
    note.className = state === "lost" ? "away" : "";
    if (note.textContent !== text) note.textContent = text;
    if (key.textContent !== label) key.textContent = label;
    key.hidden = false;
  }

  // What is unchanged stays, with its focus and selection, and is not read aloud again.
  function fill(region, html) {
    const drawn = document.createElement("div");
    drawn.innerHTML = html;
    const old = Array.from(region.children);
    const wanted = Array.from(drawn.children, (child) => {
      const same = old.findIndex((it) => it.isEqualNode(child));
      return same < 0 ? child : old.splice(same, 1)[0];
    });
    for (const gone of old) gone.remove();
    wanted.forEach((child, place) => {
      if (region.children[place] !== child) region.insertBefore(child, region.children[place] || null);
    });
  }

  // Beside a player, speaker and captions are shown as they were at the moment that it plays.
  function remember(id, html) {
    const versions = (past[id] = past[id] || []);
    if (versions.length && versions[versions.length - 1].html === html) return;
    const ages = html.match(/data-age="\d+"/g) || ["0"];
    versions.push({ html, at: Date.now() - 1000 * ages.pop().replace(/\D/g, "") });
    if (versions.length > MOST_VERSIONS) versions.shift();
  }

  function keepStep() {
    const played = Date.now() - 1000 * (player.dataset.lag || 0);
    for (const id of Object.keys(past)) {
      const due = past[id].filter((it) => it.at <= played).pop() || past[id][0];
      if (shown[id] !== due) fill(document.getElementById(id), (shown[id] = due).html);
    }
  }

  function take(regions) {
    // Closed doors, a secret and a withdrawal all change the heading: nothing earlier stays.
    if ((regions["live-heading"] || heading) !== heading) {
      heading = regions["live-heading"];
      for (const id of Object.keys(past)) past[id] = past[id].slice(-1).filter(() => !(id in regions));
    }
    for (const id of Object.keys(regions)) {
      const region = document.getElementById(id);
      if (player && IN_STEP.includes(id)) remember(id, regions[id]);
      else if (region) fill(region, regions[id]);
    }
    if (player) keepStep();
    heard = Date.now();
    say("following");
  }

  function after(ms, step) {
    clearTimeout(timer);
    timer = setTimeout(step, ms);
  }

  function stop() {
    turn += 1;
    clearTimeout(timer);
    if (source) source.close();
  }

  function follow() {
    stop();
    if (document.hidden) return;
    source = new EventSource(words.source);
    source.onmessage = (event) => {
      take(JSON.parse(event.data));
      after(SILENT_MS, poll);
    };
    source.onerror = poll;
    after(FETCH_MS, poll);
  }

  function poll() {
    stop();
    const asked = turn;
    const done = (regions) => {
      if (asked !== turn) return;
      if (regions) take(regions);
      else say("lost");
      after(AGAIN_MS * (1 + 2 * Math.random()), follow); // a crowd must not come back at once
    };
    after(FETCH_MS, done);
    fetch(words.source).then((answer) => answer.ok && answer.json()).then(done, () => done());
  }

  function pause() {
    stop();
    say("paused");
    after(MINUTE_MS, pause);
  }

  const wake = () => state === "paused" || follow();
  key.addEventListener("click", () => (state === "following" ? pause() : follow()));
  document.addEventListener("visibilitychange", wake);
  if (player) setInterval(() => state === "paused" || keepStep(), STEP_MS);
  window.addEventListener("online", wake);
  follow();
})();
