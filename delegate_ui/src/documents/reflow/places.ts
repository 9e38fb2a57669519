/** Converts between a height on the page and a height in its reflowed text. */

import { GRID } from "../../../../hub/client/documents/shelf.ts";

/** A height on the page, in `GRID` parts, and the same place on the screen, in pixels. */
export type Anchor = readonly [y: number, pixels: number];

/** Returns a page's anchors: its two ends, and between them the tops of its blocks. `height` is in pixels. */
export function anchorsOf(blocks: readonly Anchor[], height: number): Anchor[] {
  return [[0, 0], ...blocks.filter(([y]) => y > 0), [GRID, height]];
}

/** Reads between the two nearest anchors, which are in order from the top. */
function interpolate(anchors: readonly Anchor[], value: number, from: 0 | 1, to: 0 | 1): number {
  const next = anchors.findIndex((anchor) => anchor[from] > value);
  const [above, below] = [anchors[next - 1], anchors[next]];
  if (above === undefined || below === undefined) return (below ?? anchors.at(-1))?.[to] ?? 0;
  return above[to] + ((value - above[from]) / (below[from] - above[from])) * (below[to] - above[to]);
}

export const pixelsAt = (anchors: readonly Anchor[], y: number): number => interpolate(anchors, y, 0, 1);
export const heightAt = (anchors: readonly Anchor[], pixels: number): number => interpolate(anchors, pixels, 1, 0);
