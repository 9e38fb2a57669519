/** Finds photographs and charts on a page, so that the night ground leaves them as they are. */

import type { Box } from "./lines.ts";
import { GRID } from "./shelf.ts";

/** At this size text is a light grey, and no line of it is thicker than two cells. */
const CELLS = 96;
const LEAST = 6;

const inked = (red: number, green: number, blue: number): boolean =>
  Math.max(red, green, blue) - Math.min(red, green, blue) > 40 || red + green + blue < 3 * 150;

/** Takes the cells that hang together with `start` out of `cells`. */
function takePatch(cells: Set<number>, start: number, width: number): number[] {
  const patch = [start];
  cells.delete(start);
  for (const cell of patch) {
    const beside = [cell - width, cell + width, ...(cell % width > 0 ? [cell - 1] : []), ...(cell % width < width - 1 ? [cell + 1] : [])];
    patch.push(...beside.filter((other) => cells.delete(other)));
  }
  return patch;
}

/** `pixels` are RGBA, row by row. A picture is a patch of some size that fills most of its box; a seal or a table does not. */
export function photographsIn(pixels: ArrayLike<number>, width: number): Box[] {
  const height = pixels.length / 4 / width;
  const at = (index: number): number => pixels[index] ?? 255;
  const cells = new Set(Array.from({ length: width * height }, (_, cell) => cell).filter((cell) => inked(at(4 * cell), at(4 * cell + 1), at(4 * cell + 2))));
  const boxes: Box[] = [];
  for (const start of cells) {
    const patch = takePatch(cells, start, width);
    const [columns, rows] = [patch.map((cell) => cell % width), patch.map((cell) => Math.floor(cell / width))];
    const [left, top] = [Math.min(...columns), Math.min(...rows)];
    const [across, down] = [Math.max(...columns) + 1 - left, Math.max(...rows) + 1 - top];
    if (Math.min(across, down) < LEAST || patch.length < 0.6 * across * down) continue;
    boxes.push([(left / width) * GRID, (top / height) * GRID, (across / width) * GRID, (down / height) * GRID]);
  }
  return boxes;
}

export function photographsOn(picture: HTMLImageElement): Box[] {
  const canvas = Object.assign(document.createElement("canvas"), { width: CELLS, height: CELLS });
  const pen = canvas.getContext("2d", { willReadFrequently: true });
  pen?.drawImage(picture, 0, 0, CELLS, CELLS);
  return pen ? photographsIn(pen.getImageData(0, 0, CELLS, CELLS).data, CELLS) : [];
}
