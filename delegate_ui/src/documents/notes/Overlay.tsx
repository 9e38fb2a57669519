/** My marks on one page, and the surface that takes the pen while a tool is chosen. */

import { type Signal, signal } from "@preact/signals";
import type { JSX } from "preact";
import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import { type Box, placed } from "../../../../hub/client/documents/lines.ts";
import { useWords } from "../../../../hub/client/documents/PageView.tsx";
import { GRID, type Version } from "../../../../hub/client/documents/shelf.ts";
import { Icon } from "../../../../hub/client/parts/Icon.tsx";
import { Contacts } from "./contact.ts";
import { movedTo, pathOf } from "./ink.ts";
import { type Own, type Stroke, keyOf } from "./note.ts";
import { type Notes, PANEL } from "./notes.ts";
import type { Pad, Tool } from "./pad.ts";
import { type Sketch, applyTool } from "./tools.ts";
import { say } from "./words.ts";

interface OverlayProps { notes: Notes; pad: Pad; version: Version; page: number }

/** The height of a flag in the margin, with its gap. */
const FLAG = 200;

function Drawn({ strokes, boxes }: { strokes: readonly Stroke[]; boxes: readonly Box[] }): JSX.Element {
  return (
    <>
      {boxes.map((box) => <i class="nt-mark" style={placed(box)} />)}
      {strokes.length > 0 && <svg class="nt-ink" viewBox={`0 0 ${GRID} ${GRID}`} preserveAspectRatio="none" aria-hidden="true">{strokes.map((stroke) => <path d={pathOf(stroke)} />)}</svg>}
    </>
  );
}

export function Overlay(props: OverlayProps): JSX.Element {
  const { notes, pad, page } = props;
  const standing = notes.shown.value.flatMap(({ own, at }) => (typeof at === "string" ? [] : [{ own, at }]));
  const here = standing.filter(({ at }) => at.page === page);
  const tool = pad.tool.value;
  let free = 0;
  const flag = ({ own, at }: (typeof here)[number]): JSX.Element => {
    const y = Math.min(GRID - FLAG, Math.max(at.y, free));
    free = y + FLAG;
    return <Flag key={keyOf(own)} {...props} own={own} y={y} />;
  };
  return (
    <>
      <Drawn strokes={here.flatMap(({ own, at }) => movedTo(own.note, at.y))} boxes={standing.flatMap(({ at }) => at.boxes[page - at.page] ?? [])} />
      {here.filter(({ own }) => own.note.text).map(flag)}
      {tool && <Surface {...props} tool={tool} />}
    </>
  );
}

function Flag({ notes, pad, own, y }: OverlayProps & { own: Own; y: number }): JSX.Element {
  const open = (): void => {
    notes.reader.panel.value = PANEL;
    pad.current.value = keyOf(own);
  };
  const label = `${say("notebook.tool")}: ${own.note.text?.slice(0, 80)}`;
  return <button type="button" class="nt-flag" style={{ top: `${(y / GRID) * 100}%` }} aria-label={label} onClick={open}><Icon name="note" /></button>;
}

function Surface({ notes, pad, version, page, tool }: OverlayProps & { tool: Tool }): JSX.Element {
  const { reader } = notes;
  const surface = useRef<HTMLDivElement>(null);
  const words = useRef<ReturnType<typeof useWords>>(undefined);
  words.current = useWords(reader.source, version.id, page);
  const sketch = useMemo(() => signal<Sketch>({}), []);
  useLayoutEffect(() => {
    if (surface.current === null) return undefined;
    const work = { pad, version, sketch, shown: () => notes.shown.peek(), sheet: () => ({ page, paragraphs: words.current ?? [], outline: version.outline }) };
    const contacts = new Contacts(surface.current, (point, rubs) => (reader.covered.peek() ? undefined : applyTool(rubs ? "erase" : tool, work, point)));
    const unwatch = reader.covered.subscribe((covered) => covered && contacts.end(true));
    return () => { unwatch(); contacts.stop(); };
  }, [pad, version.id, page, tool]);
  return <div ref={surface} class="nt-surface" data-tool={tool} data-ready={words.current !== undefined}><Sketched sketch={sketch} /></div>;
}

function Sketched({ sketch }: { sketch: Signal<Sketch> }): JSX.Element {
  const { stroke, boxes = [] } = sketch.value;
  return <Drawn strokes={stroke ? [stroke] : []} boxes={boxes} />;
}
