// Step 2: the phone's position, the map if asked for, or names. Reports near by are offered to join.
"use strict";
self.NtPlace = (() => {
  const { $, form, say, tell, list, ask, stored } = NtView;
  const FINDING_MS = 15000, VAGUE_METRES = 300, MOST_NEAR = 2;
  const { commune, landmark } = form.elements;
  let at = null, opened = null, near = [], turn = 0, begun = false; // an answer to an earlier `turn` is dropped

  const communeName = () => (commune.value ? commune.options[commune.selectedIndex].text : "");
  const village = () => (form.querySelector("[name=village]:checked") || { value: "" }).value;

  function draw(heading, about, names) {
    tell("place-heading", heading);
    tell("place-about", about);
    $("names").hidden = !names;
    $("by-name").hidden = names && !at;
    $("by-position").hidden = !names || Boolean(at) || !navigator.geolocation;
    ["place-wrong", "map-wrong"].forEach((id) => tell(id, ""));
  }

  function offer(found) {
    near = found.slice(0, MOST_NEAR);
    $("not-same").hidden = !near.length;
    if (opened) opened.mark(near);
    list("near", near, (part, it, index) => {
      part(".no").textContent = index + 1;
      part("b").textContent = it.title;
      part("small").textContent = say(it.position_rounded ? "near_rounded" : "near_facts", it);
      part("button").onclick = () => NtPlace.onjoin(it);
    });
  }

  async function villages(chosen) {
    const asked = commune.value;
    list("villages", [], null);
    const fresh = asked && await ask(`/feedback/places/${asked}`);
    const names = (asked && stored(`nt-villages-${asked}`, fresh || undefined)) || fresh || [];
    if (asked === commune.value) list("villages", names, (part, name) => {
      part("b").textContent = name;
      Object.assign(part("input"), { value: name, checked: name === chosen });
    });
  }

  function forget() {
    at = opened = null;
    $("map").hidden = true;
    $("show-map").hidden = !form.dataset.map;
    offer([]);
    return ++turn;
  }

  function byName(chosen) {
    forget();
    draw(say("list_question"), say("list_about"), true);
    return villages(chosen);
  }

  async function settle(point, heading, about) {
    const mine = ++turn;
    at = point.map((it) => it.toFixed(5));
    commune.value = "";
    villages();
    draw(heading, about, false);
    const query = `?lat=${at[0]}&lon=${at[1]}`;
    const [within, found] = await Promise.all([ask(`/feedback/places/at${query}`), ask(`/feedback/nearby.json${query}`)]);
    if (mine !== turn) return;
    commune.value = (within && within.commune) || "";
    if (commune.value) stored("nt-commune", commune.value);
    draw(commune.value ? `${heading}: ${communeName()}` : heading, about, !commune.value);
    offer(found || []);
  }

  /** Only somebody who has pressed for the position is told that there is none. */
  function locate(pressed) {
    if (!navigator.geolocation) return byName();
    const mine = forget(), without = () => mine === turn && byName() && tell("map-wrong", pressed && say("no_position"));
    draw(say("locating"), "", false);
    setTimeout(without, FINDING_MS); // the browser's own limit does not run while it asks for permission
    navigator.geolocation.getCurrentPosition(({ coords }) => {
      if (mine !== turn || coords.accuracy > VAGUE_METRES) return without();
      settle([coords.latitude, coords.longitude], say("here"), say("accuracy", { metres: Math.ceil(coords.accuracy) }));
    }, without, { enableHighAccuracy: true, timeout: FINDING_MS, maximumAge: 30000 });
  }

  async function openMap() {
    $("show-map").hidden = true;
    tell("map-wrong", "");
    const element = $("map").cloneNode(false), onMove = (point) => settle(point, say("on_map"), say("map_how"));
    $("map").replaceWith(Object.assign(element, { hidden: false, className: "", textContent: say("map_coming") }));
    try {
      if (!self.showMap) await new Promise((onload, onerror) => {
        document.head.appendChild(Object.assign(document.createElement("script"), { onload, onerror, src: form.dataset.map }));
      });
      opened = await showMap(element, { centre: at ? at.map(Number) : null, commune: commune.value, marks: near, onMove });
      if (!element.hidden) tell("place-about", say(at ? "map_how" : "map_touch"));
    } catch (failed) {
      element.hidden = true;
      $("show-map").hidden = false;
      tell("map-wrong", say("no_map"));
    }
  }

  function begin(kept) {
    forget();
    begun = Boolean(kept.kind || kept.lat);
    commune.value = kept.commune || stored("nt-commune") || commune.value;
    landmark.value = kept.landmark || "";
    if (kept.lat) settle([Number(kept.lat), Number(kept.lon)], say("here"), "");
    else if (begun) byName(kept.village);
  }

  function enter() {
    if (!begun) locate();
    begun = true;
  }

  /** Says whether the place is told well enough, and if not, what lacks. */
  function told() {
    if (at || (!$("names").hidden && (commune.value || landmark.value.trim()))) return true;
    if ($("names").hidden) byName();
    else tell("place-wrong", say("need_place"));
    commune.focus();
    $("place-wrong").scrollIntoView({ block: "center" });
    return false;
  }

  commune.onchange = () => { stored("nt-commune", commune.value); tell("place-wrong", ""); villages(); };
  landmark.oninput = () => tell("place-wrong", "");
  $("by-name").onclick = () => byName();
  $("by-position").onclick = locate;
  $("show-map").onclick = openMap;

  const fields = () => ({ commune: commune.value, village: village(), landmark: landmark.value, lat: at ? at[0] : "", lon: at ? at[1] : "" });
  return { begin, enter, told, fields, name: () => village() || communeName() || landmark.value.trim().slice(0, 60) };
})();
