// Step 1: up to three photos.
"use strict";
self.NtPictures = (() => {
  const { $, say, tell, list } = NtView;
  const MOST = 3;
  let photos = [], shown = null, replaces = null, working = Promise.resolve();

  /** One at a time: a phone has memory for few. */
  function queued(work) {
    working = working.then(work).catch(() => tell("photo-news", say("no_picture"))).then(draw);
  }

  function draw() {
    $("photo-box").hidden = $("retake").hidden = $("remove").hidden = !shown;
    $("add").hidden = photos.length >= MOST;
    list("others", photos.length > 1 ? photos : [], (part, photo, at) => {
      part("b").textContent = at + 1;
      part("button").setAttribute("aria-pressed", photo === shown);
      part("button").onclick = () => { shown = photo; draw(); };
    });
    if (!shown) return;
    $("photo-facts").hidden = $("frame").hidden = !shown.canvas;
    $("no-preview").hidden = Boolean(shown.canvas);
    if (!shown.canvas) return;
    if (!shown.canvas.parentNode) {
      $("frame").textContent = "";
      $("frame").appendChild(shown.canvas);
    }
    tell("covered", shown.covers.length ? say("covered", { count: shown.covers.length }) : say("uncovered"));
    tell("small", say("small", { size: Math.ceil(shown.bytes.byteLength / 1000) }));
  }

  async function take(file, instead) {
    const photo = await NtPhoto.open(file), at = photos.indexOf(instead);
    const pack = async () => { photo.bytes = await NtPhoto.bytesOf(await photo.jpeg()); };
    await pack();
    photo.onchange = () => queued(pack);
    if (photo.canvas) {
      photo.canvas.setAttribute("role", "img");
      photo.canvas.setAttribute("aria-label", say("photo_label"));
    }
    if (at >= 0 || photos.length < MOST) shown = photos[at < 0 ? photos.length : at] = photo;
    tell("photo-news", "");
  }

  function add(files, instead) {
    for (const file of files.slice(0, MOST)) {
      tell("photo-news", say("shrinking"));
      queued(() => take(file, instead));
    }
  }

  function choose(input, instead) {
    replaces = instead;
    $(input).click();
  }

  function begin(kept) {
    photos = [];
    shown = null;
    tell("photo-news", "");
    draw();
    add(kept.map((bytes) => new Blob([bytes], { type: "image/jpeg" })));
  }

  $("retake").onclick = () => choose("camera", shown);
  $("add").onclick = () => choose("gallery");
  $("remove").onclick = () => {
    photos = photos.filter((it) => it !== shown);
    shown = photos[0];
    draw();
  };

  return { begin, choose, chosen: (files) => add(files, replaces), bytes: () => working.then(() => photos.map((it) => it.bytes)) };
})();
