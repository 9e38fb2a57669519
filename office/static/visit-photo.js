// Makes a photo small. Drawing it anew turns it upright and leaves out all the camera noted, the place included.

const LONGEST = 1600;
const QUALITY = 0.8;
const HEIC = /ftyp(hei[cx]|mif1)/;
const MAX_HEIC_BYTES = 8_000_000;
const PLACEHOLDER = `<svg xmlns="http://www.w3.org/2000/svg" width="120" height="90">
<rect width="120" height="90" fill="#ddd"/><circle cx="88" cy="26" r="9" fill="#555"/>
<path d="M16 74l30-42 22 28 12-12 24 26z" fill="#555"/></svg>`;

/** Shows a photo that is not sent yet, or a symbol for a HEIC that this browser can't draw. */
export function showThumbnail(picture, photo) {
  picture.onerror = () => Object.assign(picture, { onerror: null, src: `data:image/svg+xml,${encodeURIComponent(PLACEHOLDER)}` });
  picture.src = URL.createObjectURL(new Blob([photo], { type: "image/jpeg" }));
}

async function drawn(address) {
  const picture = new Image();
  await new Promise((onload, onerror) => Object.assign(picture, { onload, onerror, src: address }));
  const scale = Math.min(1, LONGEST / Math.max(picture.naturalWidth, picture.naturalHeight));
  const [width, height] = [picture.naturalWidth, picture.naturalHeight].map((side) => Math.max(1, Math.round(side * scale)));
  const canvas = Object.assign(document.createElement("canvas"), { width, height });
  const pen = canvas.getContext("2d");
  pen.fillStyle = "white";
  pen.fillRect(0, 0, width, height);
  pen.drawImage(picture, 0, 0, width, height);
  return canvas;
}

/**
 * Resolves to the bytes of a JPEG, which Safari stores more surely than a Blob. Rejects what is no picture.
 * A HEIC that this browser can't draw stays as it is: the hub converts it.
 */
export async function madeSmall(file) {
  const address = URL.createObjectURL(file);
  try {
    const canvas = await drawn(address);
    const jpeg = await new Promise((resolve) => canvas.toBlob(resolve, "image/jpeg", QUALITY));
    canvas.width = 0; // a phone has memory for only a few
    return await jpeg.arrayBuffer();
  } catch (error) {
    if (file.size > MAX_HEIC_BYTES || !HEIC.test(await file.slice(4, 12).text())) throw error;
    return await file.arrayBuffer();
  } finally {
    URL.revokeObjectURL(address);
  }
}
