/** The script that cuts pages into blocks. It is bundled by itself, so that a screen loads it only with a document. */

import type { Paragraph } from "../../../../hub/client/documents/shelf.ts";
import { type Block, blocksOf } from "./blocks.ts";
import { graphicsOn } from "./graphics.ts";

/** In pixels: a table's hairline still shows, and neighbouring letters stay apart. */
const SHORT_SIDE = 900;

export async function cutPage(picture: Blob, paragraphs: readonly Paragraph[]): Promise<Block[]> {
  const bitmap = await createImageBitmap(picture);
  const scale = Math.min(1, SHORT_SIDE / Math.min(bitmap.width, bitmap.height));
  const [width, height] = [Math.round(bitmap.width * scale), Math.round(bitmap.height * scale)];
  const canvas = Object.assign(document.createElement("canvas"), { width, height });
  const context = canvas.getContext("2d", { willReadFrequently: true });
  if (context === null) throw new Error("The browser has no canvas left.");
  context.drawImage(bitmap, 0, 0, width, height);
  bitmap.close();
  const pixels = context.getImageData(0, 0, width, height);
  canvas.width = 0; // Safari frees a canvas late, and limits their memory.
  return blocksOf(paragraphs, graphicsOn(pixels, paragraphs));
}
