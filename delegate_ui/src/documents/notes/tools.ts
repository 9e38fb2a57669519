/** What a touch does with each tool. `sketch` is what is drawn until it ends. */

import type { Signal } from "@preact/signals";
import type { Box } from "../../../../hub/client/documents/lines.ts";
import type { Version } from "../../../../hub/client/documents/shelf.ts";
import { type Sheet, type Span, boxesOf, wordNear } from "./anchors.ts";
import type { Contact } from "./contact.ts";
import { wiped } from "./ink.ts";
import type { Shown } from "./moving.ts";
import { MOST, type Point, type Stroke } from "./note.ts";
import type { Pad, Tool } from "./pad.ts";

export interface Sketch {
  readonly stroke?: Stroke;
  readonly boxes?: readonly Box[];
}

export interface Work {
  readonly pad: Pad;
  readonly version: Version;
  readonly sketch: Signal<Sketch>;
  /** Asked late: the page's words may come while the pen is down. */
  sheet(): Sheet;
  shown(): readonly Shown[];
}

/** Points nearer than this add nothing that an eye can see. */
const FINEST = 4;
/** How far above or below a line a highlight may begin. */
const REACH = 100;

function inking({ pad, version, sheet, sketch }: Work, first: Point): Contact {
  let stroke: Stroke = [first];
  sketch.value = { stroke };
  return {
    move(point) {
      const last = stroke.at(-1) ?? first;
      if (Math.hypot(point[0] - last[0], point[1] - last[1]) < FINEST) return;
      if (stroke.length === MOST.points) pad.draw(version, sheet(), stroke);
      stroke = stroke.length === MOST.points ? [last, point] : [...stroke, point];
      sketch.value = { stroke };
    },
    end(kept) {
      sketch.value = {};
      if (kept) pad.draw(version, sheet(), stroke);
    },
  };
}

function highlighting({ pad, version, sheet, sketch }: Work, first: Point): Contact | undefined {
  const { paragraphs } = sheet();
  const start = wordNear(paragraphs, first);
  if (start === undefined || start.above > REACH) return undefined;
  let span: Span = [0, 0];
  const move = (point: Point): void => {
    const index = wordNear(paragraphs, point)?.index ?? start.index;
    span = [Math.min(start.index, index), Math.max(start.index, index) + 1];
    sketch.value = { boxes: boxesOf(paragraphs.flat().slice(...span)) };
  };
  move(first);
  return {
    move,
    end(kept) {
      sketch.value = {};
      if (kept) pad.highlight(version, sheet(), span);
    },
  };
}

function erasing({ pad, sheet, shown }: Work, first: Point): Contact {
  let last = first;
  const move = (point: Point): void => {
    pad.erase(shown(), sheet().page, wiped(last, point));
    last = point;
  };
  return { move, end: (kept) => kept && move(last) };
}

export function applyTool(tool: Tool, work: Work, first: Point): Contact | undefined {
  if (tool !== "erase" && work.pad.full.peek()) return undefined;
  work.pad.typing.value = undefined;
  work.pad.begin();
  return { ink: inking, highlight: highlighting, erase: erasing }[tool](work, first);
}
