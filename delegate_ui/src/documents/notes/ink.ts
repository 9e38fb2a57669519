/** The geometry of strokes, in `GRID` parts of a page. */

import type { Box } from "../../../../hub/client/documents/lines.ts";
import { GRID } from "../../../../hub/client/documents/shelf.ts";
import { MOST, type Note, type Point, type Stroke } from "./note.ts";

/** Strokes this near above or below each other are one piece of handwriting, and move together. */
const NEAR = 200;
export const ERASER = 45;

export const onPage = (part: number): number => Math.max(0, Math.min(GRID, Math.round(part)));

function heightsOf(strokes: readonly Stroke[]): [top: number, bottom: number] {
  const heights = strokes.flat().map(([, y]) => y);
  return [Math.min(...heights), Math.max(...heights)];
}

export function middleOf(stroke: Stroke): Point {
  const [top, bottom] = heightsOf([stroke]);
  return [stroke[0]?.[0] ?? 0, onPage((top + bottom) / 2)];
}

export function continues({ strokes = [] }: Note, stroke: Stroke): boolean {
  const [[top, bottom], [from, to]] = [heightsOf(strokes), heightsOf([stroke])];
  const fits = strokes.length < MOST.strokes && strokes.flat().length + stroke.length <= MOST.ink;
  return fits && from <= bottom + NEAR && to >= top - NEAR;
}

/** The strokes beside words that now stand at `y`. They stay on the page as a whole. */
export function movedTo({ strokes = [], y: was }: Note, y: number): readonly Stroke[] {
  if (y === was) return strokes;
  const [top, bottom] = heightsOf(strokes);
  const down = Math.max(-top, Math.min(GRID - bottom, y - was));
  return strokes.map((stroke) => stroke.map(([across, height]) => [across, height + down]));
}

/** Curves through the middles between points; a single point is a dot. */
export function pathOf(stroke: Stroke): string {
  const curves = stroke.map(([x, y], index) => {
    const [nextX, nextY] = stroke[index + 1] ?? [x, y];
    return `${index === 0 ? `M${x} ${y}` : ""}Q${x} ${y} ${(x + nextX) / 2} ${(y + nextY) / 2}`;
  });
  return `${curves.join("")}h.1`;
}

function distance([x, y]: Point, [fromX, fromY]: Point, [toX, toY]: Point): number {
  const [across, down] = [toX - fromX, toY - fromY];
  const along = Math.max(0, Math.min(1, ((x - fromX) * across + (y - fromY) * down) / (across ** 2 + down ** 2 || 1)));
  return Math.hypot(x - fromX - along * across, y - fromY - along * down);
}

export function touches(stroke: Stroke, point: Point): boolean {
  return stroke.some((from, index) => distance(point, from, stroke[index + 1] ?? from) <= ERASER);
}

export const isIn = ([x, y]: Point, [left, top, width, height]: Box): boolean => x >= left && x <= left + width && y >= top && y <= top + height;

/** Points an eraser's width apart, so that a quick wipe misses nothing between two events. */
export function wiped([fromX, fromY]: Point, [toX, toY]: Point): Point[] {
  const steps = Math.max(1, Math.ceil(Math.hypot(toX - fromX, toY - fromY) / ERASER));
  return Array.from({ length: steps + 1 }, (_, step) => [fromX + ((toX - fromX) * step) / steps, fromY + ((toY - fromY) * step) / steps]);
}
