// Makes a photo small and lets its owner cover parts of it. Drawing it anew leaves out all that the camera noted.
// `await NtPhoto.open(file)` rejects what is no picture. Show its `canvas`, and send `await photo.jpeg()`.
"use strict";
self.NtPhoto = (() => {
  const LONGEST = 1280, BYTES = 190000, HEAD = 131072, FINDING_MS = 4000;
  const HEIC_BYTES = 8000000; // three fit into one form
  const QUALITIES = [0.8, 0.65, 0.5, 0.35];
  const COVER = 0.2; // of the shorter side
  // By Exif orientation: the matrix that turns a picture upright around its centre.
  const TURNS = [[1, 0, 0, 1], [-1, 0, 0, 1], [-1, 0, 0, -1], [1, 0, 0, -1], [0, 1, 1, 0], [0, 1, -1, 0], [0, -1, -1, 0], [0, -1, 1, 0]];
  const ARROWS = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] };

  const bytesOf = (blob) => new Response(blob).arrayBuffer();
  const sheet = (width, height) => Object.assign(document.createElement("canvas"), { width: Math.ceil(width), height: Math.ceil(height) });

  /** Returns a JPEG's orientation and resets it: old browsers ignore it and new ones obey, so we turn it in all. */
  function takeTurn(view) {
    let at = 2;
    while (view.getUint16(at) !== 0xffe1 || view.getUint32(at + 4) !== 0x45786966) at += 2 + view.getUint16(at + 2);
    const tiff = at + 10, little = view.getUint8(tiff) === 0x49, tags = tiff + view.getUint32(tiff + 4, little);
    for (let left = view.getUint16(tags, little), tag = tags + 2; left > 0; left--, tag += 12) {
      if (view.getUint16(tag, little) !== 0x112) continue;
      const turn = view.getUint16(tag + 8, little);
      view.setUint16(tag + 8, 1, little);
      return TURNS[turn - 1];
    }
    return null;
  }

  async function decoded(file) {
    const head = new DataView(await bytesOf(file.slice(0, HEAD)));
    let turn = null;
    try {
      turn = head.getUint16(0) === 0xffd8 && takeTurn(head);
    } catch (noExif) { /* the search ran off the end */ }
    const image = new Image(), src = URL.createObjectURL(new Blob([head.buffer, file.slice(HEAD)], { type: file.type }));
    try {
      await new Promise((onload, onerror) => Object.assign(image, { onload, onerror, src }));
      return upright(image, turn || TURNS[0]);
    } finally {
      URL.revokeObjectURL(src);
    }
  }

  function upright(image, turn) {
    const scale = Math.min(1, LONGEST / Math.max(image.naturalWidth, image.naturalHeight));
    const width = Math.ceil(image.naturalWidth * scale), height = Math.ceil(image.naturalHeight * scale);
    const canvas = turn[0] ? sheet(width, height) : sheet(height, width), pen = canvas.getContext("2d");
    pen.fillStyle = "white";
    pen.fillRect(0, 0, canvas.width, canvas.height);
    pen.setTransform(...turn, canvas.width / 2, canvas.height / 2);
    pen.drawImage(image, -width / 2, -height / 2, width, height);
    return canvas;
  }

  async function facesIn(canvas) {
    if (!self.FaceDetector) return [];
    const late = new Promise((resolve) => setTimeout(resolve, FINDING_MS, []));
    const found = await Promise.race([new self.FaceDetector().detect(canvas), late]);
    return found.map(({ boundingBox: it }) => ({ x: it.x + it.width / 2, y: it.y + it.height / 2, side: 1.5 * Math.max(it.width, it.height), face: true }));
  }

  class Photo {
    constructor(bare, covers) {
      Object.assign(this, { bare, covers, canvas: sheet(bare.width, bare.height), onchange: () => {} });
      this.side = COVER * Math.min(bare.width, bare.height);
      this.aim = { x: bare.width / 2, y: bare.height / 2 };
      this.canvas.tabIndex = 0;
      this.canvas.onclick = (event) => {
        const box = this.canvas.getBoundingClientRect();
        this.toggle({ x: (event.clientX - box.left) * bare.width / box.width, y: (event.clientY - box.top) * bare.height / box.height });
      };
      this.canvas.onkeydown = (event) => this.steer(event);
      this.canvas.onblur = () => this.draw();
      this.draw();
    }

    /** Arrows move a frame; Enter and Space cover what is in it. */
    steer(event) {
      const step = ARROWS[event.key], within = (at, most) => Math.max(0, Math.min(most, at));
      if (step) this.aim = { x: within(this.aim.x + step[0] * this.side / 2, this.bare.width), y: within(this.aim.y + step[1] * this.side / 2, this.bare.height) };
      else if (event.key === "Enter" || event.key === " ") this.toggle(this.aim);
      else return;
      event.preventDefault();
      this.draw();
      this.canvas.getContext("2d").strokeRect(this.aim.x - this.side / 2, this.aim.y - this.side / 2, this.side, this.side);
    }

    toggle({ x, y }) {
      const others = this.covers.filter((it) => Math.max(Math.abs(it.x - x), Math.abs(it.y - y)) >= it.side / 2);
      this.covers = others.length < this.covers.length ? others : [...others, { x, y, side: this.side }];
      this.draw();
      this.onchange();
    }

    /** A cover is paint, since a blur can be undone. */
    draw(canvas = this.canvas) {
      const pen = canvas.getContext("2d"), scale = canvas.width / this.bare.width;
      pen.setTransform(scale, 0, 0, scale, 0, 0);
      pen.drawImage(this.bare, 0, 0);
      Object.assign(pen, { fillStyle: "#d9cfbd", strokeStyle: "#1e1712", lineWidth: this.side / 30 });
      for (const { x, y, side } of this.covers) {
        pen.fillRect(x - side / 2, y - side / 2, side, side);
        pen.strokeRect(x - side / 2, y - side / 2, side, side);
      }
      return canvas;
    }

    /** Resolves to a Blob of about 180 KB at most. */
    async jpeg(scale = 1) {
      const canvas = this.draw(sheet(this.bare.width * scale, this.bare.height * scale));
      for (const quality of QUALITIES) {
        const blob = await new Promise((resolve) => canvas.toBlob(resolve, "image/jpeg", quality));
        if (blob.size <= BYTES) return blob;
      }
      return this.jpeg(scale * 0.7);
    }
  }

  /** Only Safari draws HEIC. Elsewhere it has no canvas and is sent as it is, for the portal to convert. */
  async function heic(file) {
    const brand = await new Response(file.slice(4, 12)).text();
    if (file.size > HEIC_BYTES || !/ftyp(hei[cx]|mif1)/.test(brand)) throw new Error("no picture");
    return { canvas: null, jpeg: async () => file };
  }

  async function open(file) {
    const bare = await decoded(file).catch(() => null);
    if (!bare) return heic(file);
    return new Photo(bare, await facesIn(bare).catch(() => []));
  }

  return { open, bytesOf };
})();
