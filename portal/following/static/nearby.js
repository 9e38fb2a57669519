// Adds the phone's position and the map to the list of reports near by. Both wait to be asked for.
"use strict";
(() => {
  const $ = (id) => document.getElementById(id), locate = $("locate"), show = $("show-map");
  const fail = (key) => Object.assign($("failed"), { hidden: false, textContent: key.dataset.failed }).scrollIntoView({ block: "center" });

  locate.hidden = !navigator.geolocation;
  // Three decimals are a hundred metres: an address may reach a log, and must not name a house.
  locate.onclick = () => navigator.geolocation.getCurrentPosition(({ coords }) => {
    location.search = `?lat=${coords.latitude.toFixed(3)}&lon=${coords.longitude.toFixed(3)}`;
  }, () => fail(locate), { timeout: 15000, maximumAge: 60000 });

  if (!show) return;
  show.hidden = false;
  show.onclick = async () => {
    show.hidden = true;
    $("map").hidden = false;
    try {
      if (!self.showMap) await new Promise((onload, onerror) => {
        document.head.appendChild(Object.assign(document.createElement("script"), { onload, onerror, src: show.dataset.script }));
      });
      await showMap($("map"), JSON.parse(show.dataset.map));
    } catch (failed) {
      $("map").hidden = true;
      show.hidden = false;
      fail(show);
    }
  };
})();
