/** My marks on one page, and the surface that takes the pen while a tool is chosen. */

import { type Signal, signal } from "@preact/signals";
import type { JSX } from "preact";
import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import { type Box, placed } from "../../../../hub/client/documents/lines.ts";
import { useWords } from "../../../../hub/client/documents/PageView.tsx";
import { GRID, type Version } from "../../../../hub/client/documents/shelf.ts";
import { Icon } from "../../../../hub/client/parts/Icon.tsx";
import { showOriginal } from "../layout.ts";
import type { Mark } from "../plugin.ts";
import { Contacts } from "./contact.ts";
import { movedTo, pathOf } from "./ink.ts";
import type { Standing } from "./moving.ts";
import { type Own, type Stroke, keyOf } from "./note.ts";
import { type Notes, PANEL } from "./notes.ts";
import type { Pad, Tool } from "./pad.ts";
import { type Sketch, applyTool } from "./tools.ts";
import { say } from "./words.ts";

interface OverlayProps { notes: Notes; pad: Pad; version: Version; page: number }

/** The height of a flag in the margin, with its gap. */
const FLAG = 200;
/** A note's height is that of its line's top, which its paragraph may share. */
const HALF_LINE = 30;

function Drawn({ strokes, boxes }: { strokes: readonly Stroke[]; boxes: readonly Box[] }): JSX.Element {
  return (
    <>
      {boxes.map((box) => <i class="nt-mark" style={placed(box)} />)}
      {strokes.length > 0 && <svg class="nt-ink" viewBox={`0 0 ${GRID} ${GRID}`} preserveAspectRatio="none" aria-hidden="true">{strokes.map((stroke) => <path d={pathOf(stroke)} />)}</svg>}
    </>
  );
}

function standingOf(notes: Notes): { own: Own; at: Standing }[] {
  return notes.shown.value.flatMap(({ own, at }) => (typeof at === "string" ? [] : [{ own, at }]));
}

export function highlightsOn(notes: Notes, page: number): Mark[] {
  return standingOf(notes).flatMap(({ at }) => at.boxes[page - at.page] ?? []).map((box) => ({ box, class: "nt-mark" }));
}

/** Reflowed text has no margin, so typed notes are written out. A drawing fits only the original, and leads there. */
export function marginOf(notes: Notes, page: number): { y: number; content: JSX.Element }[] {
  const here = standingOf(notes).filter(({ own, at }) => at.page === page && (own.note.text || own.note.kind === "ink"));
  return here.map(({ own, at }) => {
    const drawn = own.note.kind === "ink";
    const open = (): void => {
      if (!drawn) return openNote(notes, own);
      showOriginal();
      notes.reader.turn(page, Math.max(0, at.y - FLAG));
    };
    const content = <button key={keyOf(own)} type="button" class="nt-aside" onClick={open}><Icon name={drawn ? "pen" : "note"} /><span>{own.note.text || say("notebook.stroke")}</span></button>;
    return { y: at.y + HALF_LINE, content };
  });
}

function openNote({ reader, pad }: Notes, own: Own): void {
  reader.panel.value = PANEL;
  if (pad.value) pad.value.current.value = keyOf(own);
}

export function Overlay(props: OverlayProps): JSX.Element {
  const { notes, pad, page } = props;
  const here = standingOf(notes).filter(({ at }) => at.page === page);
  const tool = pad.tool.value;
  let free = 0;
  const flag = ({ own, at }: (typeof here)[number]): JSX.Element => {
    const y = Math.min(GRID - FLAG, Math.max(at.y, free));
    free = y + FLAG;
    return <Flag key={keyOf(own)} {...props} own={own} y={y} />;
  };
  return (
    <>
      <Drawn strokes={here.flatMap(({ own, at }) => movedTo(own.note, at.y))} boxes={[]} />
      {here.filter(({ own }) => own.note.text).map(flag)}
      {tool && <Surface {...props} tool={tool} />}
    </>
  );
}

function Flag({ notes, own, y }: OverlayProps & { own: Own; y: number }): JSX.Element {
  const label = `${say("notebook.tool")}: ${own.note.text?.slice(0, 80)}`;
  return <button type="button" class="nt-flag" style={{ top: `${(y / GRID) * 100}%` }} aria-label={label} onClick={() => openNote(notes, own)}><Icon name="note" /></button>;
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
