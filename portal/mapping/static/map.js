// showMap(element, {centre: [lat, lon], commune, marks: [{lat, lon}], onMove([lat, lon])}) draws the province's map.
// It rejects where there can be none, and the page then keeps its list. Marks are numbered from 1;
// `mark(marks)` of the result replaces them. Without a centre it opens in the commune, or else in the province's middle.
"use strict";
(() => {
  const PATIENCE = 90000; // the library weighs 400 KB, and lines are slow
  const STREETS = 15.5, VILLAGES = 13.5, TOWNS = 12;
  const loads = {};
  const pins = [];
  let shown;

  const make = (tag, values) => Object.assign(document.createElement(tag), values);
  const loaded = (element) => new Promise((onload, onerror) => Object.assign(element, { onload: () => onload(element), onerror }));

  function once(tag, address, values) {
    loads[address] = loads[address] || loaded(document.head.appendChild(make(tag, values))).catch((failed) => {
      delete loads[address];
      throw failed;
    });
    return loads[address];
  }

  function canDraw() {
    const gl = ["webgl2", "webgl"].map((kind) => make("canvas").getContext(kind)).find(Boolean);
    const losing = gl && gl.getExtension("WEBGL_lose_context");
    if (losing) losing.loseContext();
    return Boolean(gl);
  }

  /** The inset is waited for like the library: without Hoàng Sa and Trường Sa there is no map. */
  async function fetchAll(commune) {
    const answer = await fetch(`/map/setup.json?commune=${commune || ""}`, { credentials: "same-origin" });
    if (!answer.ok) throw new Error("no map");
    const setup = await answer.json();
    const [inset] = await Promise.all([
      loaded(make("img", { className: "map-inset", alt: setup.words.islands, src: setup.inset })),
      once("link", setup.sheet, { rel: "stylesheet", href: setup.sheet }),
      ...setup.scripts.map((src) => once("script", src, { src })),
    ]);
    maplibregl.setWorkerUrl(setup.worker);
    maplibregl.addProtocol("pmtiles", new pmtiles.Protocol().tile);
    return [setup, inset];
  }

  function open(container, setup, { centre, commune, onMove }) {
    const [lat, lon] = centre || setup.middle;
    const map = new maplibregl.Map({
      container, style: setup.style, maxBounds: setup.box, minZoom: setup.zooms[0], maxZoom: 18,
      center: [lon, lat], zoom: centre ? STREETS : commune ? VILLAGES : TOWNS,
      attributionControl: false, dragRotate: false, maxPitch: 0, renderWorldCopies: false,
      locale: { "Map.Title": onMove ? setup.words.title_to_choose : setup.words.title },
    });
    map.touchZoomRotate.disableRotation();
    map.keyboard.disableRotation();
    return map;
  }

  /** The list beside the map says the same, so a screen reader is spared the pins. */
  function pin(className, textContent) {
    const element = make("span", { className, textContent });
    element.setAttribute("aria-hidden", "true");
    return new maplibregl.Marker({ element });
  }

  function number(map, marks, fit) {
    const box = new maplibregl.LngLatBounds();
    pins.splice(0).forEach((it) => it.remove());
    marks.forEach(({ lat, lon }, at) => {
      if (typeof lat !== "number") return;
      pins.push(pin("map-mark", at + 1).setLngLat([lon, lat]).addTo(map));
      box.extend([lon, lat]);
    });
    if (fit && !box.isEmpty()) map.fitBounds(box, { padding: { top: 30, bottom: 40, left: 80, right: 110 }, maxZoom: 16, animate: false });
  }

  function letChoose(map, { centre, onMove }) {
    const here = pin("map-here", "");
    if (centre) here.setLngLat([centre[1], centre[0]]).addTo(map);
    const choose = (point) => {
      here.setLngLat(point).addTo(map);
      onMove([point.lat, point.lng]);
    };
    map.on("click", ({ lngLat }) => choose(lngLat));
    map.getCanvas().addEventListener("keydown", ({ key }) => key === "Enter" && choose(map.getCenter()));
  }

  function zoomKeys(map, words) {
    const keys = make("div", { className: "map-keys" });
    for (const [textContent, label, onclick] of [["+", words.closer, () => map.zoomIn()], ["−", words.farther, () => map.zoomOut()]]) {
      keys.appendChild(make("button", { type: "button", textContent, onclick })).setAttribute("aria-label", label);
    }
    return keys;
  }

  self.showMap = async (element, asked) => {
    if (!canDraw()) throw new Error("no WebGL");
    const tooLate = new Promise((_, reject) => setTimeout(reject, PATIENCE, new Error("too slow")));
    const [setup, inset] = await Promise.race([fetchAll(asked.commune), tooLate]);
    if (shown) shown.remove(); // an old phone has room for one
    shown = null;
    element.textContent = "";
    element.classList.add("own-map");
    const map = (shown = open(element, setup, asked));
    element.append(inset, zoomKeys(map, setup.words), make("small", { className: "map-credit", textContent: setup.credit }));
    number(map, asked.marks || [], !asked.onMove);
    if (asked.onMove) letChoose(map, asked);
    await Promise.race([new Promise((resolve, reject) => map.once("load", resolve).once("error", reject)), tooLate]);
    return { mark: (marks) => number(map, marks, false) };
  };
})();
