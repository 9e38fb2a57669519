/** Keeps the scrolled pages and the reader's place in step, through turns, zooms and a rotated screen. */

import { effect } from "@preact/signals";
import { GRID } from "../../../hub/client/documents/shelf.ts";
import { type Gestures, type Point, roomIn, watchPinches, watchSwipes } from "./gestures.ts";
import { ZOOM_STEP, pagesShown, step } from "./layout.ts";
import type { Reader } from "./reader.ts";

const MAP_ZOOM_STEP = 1.6;
/** How each reader on the screen zooms around the middle of its frame. */
const centredZooms = new WeakMap<Reader, (factor: number) => void>();

/** Text keeps the beginnings of its lines in sight; a map keeps its middle. */
export function zoomStep(reader: Reader, way: 1 | -1): void {
  const isMap = pagesShown(reader).some((page) => reader.version.peek()?.pages[page - 1]?.tiles);
  if (isMap) centredZooms.get(reader)?.(MAP_ZOOM_STEP ** way);
  else reader.zoomTo(reader.zoom.peek() * ZOOM_STEP ** way);
}

/** `frame` scrolls, and `sheets` in it holds the pages. Returns what ends it. */
export function keepInStep(reader: Reader, frame: HTMLElement, sheets: HTMLElement): () => void {
  const ended = new AbortController();
  const { signal } = ended;
  let placedAt = 0;
  const follow = (): void => {
    sheets.style.setProperty("--zoom", String(reader.zoom.peek()));
    frame.scrollTop = ((reader.place.peek()?.y ?? 0) / GRID) * sheets.offsetHeight;
    placedAt = frame.scrollTop;
  };
  const tell = (): void => {
    placedAt = frame.scrollTop;
    reader.scrolled(Math.round((Math.max(0, frame.scrollTop) / Math.max(1, sheets.offsetHeight)) * GRID));
  };
  // A finger that was down when a vote opened may still drag.
  frame.addEventListener("scroll", () => Math.abs(frame.scrollTop - placedAt) > 1 && (reader.covered.peek() ? follow() : tell()), { signal });
  const watcher = new ResizeObserver(follow);
  for (const element of [frame, sheets]) watcher.observe(element);
  const stop = effect(() => { void [reader.jumps.value, reader.zoom.value]; follow(); });
  const gestures = gesturesOn(reader, frame, sheets, tell);
  centredZooms.set(reader, (factor) => {
    const [view, page] = [frame.getBoundingClientRect(), sheets.getBoundingClientRect()];
    const middle = { x: view.x + frame.clientWidth / 2, y: view.y + frame.clientHeight / 2 };
    gestures.pinch(factor, page.height < frame.clientHeight ? { ...middle, y: page.y + page.height / 2 } : middle, middle);
  });
  watchSwipes(frame, gestures, signal);
  watchPinches(frame, gestures, signal);
  document.addEventListener("keydown", (event) => gestures.allowed() && onKey(reader, frame, event), { signal });
  return () => { ended.abort(); watcher.disconnect(); stop(); };
}

function gesturesOn(reader: Reader, frame: HTMLElement, sheets: HTMLElement, tell: () => void): Gestures {
  const pinch = (factor: number, from: Point, to: Point): void => {
    const before = sheets.getBoundingClientRect();
    reader.zoomTo(reader.zoom.peek() * factor);
    const after = sheets.getBoundingClientRect();
    const grown = after.width / before.width;
    frame.scrollLeft += after.left + (from.x - before.left) * grown - to.x;
    frame.scrollTop += after.top + (from.y - before.top) * grown - to.y;
    tell();
  };
  return {
    pinch,
    allowed: () => !reader.covered.peek(),
    maySwipe: () => !reader.plugins.peek().some((plugin) => plugin.takesTouch?.()),
    swipe: (way) => step(reader, way),
  };
}

function onKey(reader: Reader, frame: HTMLElement, event: KeyboardEvent): void {
  const typing = event.target instanceof Element && event.target.closest("input, textarea, select, dialog") !== null;
  if (event.ctrlKey || event.metaKey || event.altKey || typing) return;
  const room = roomIn(frame);
  const atEnd = frame.scrollTop + frame.clientHeight >= frame.scrollHeight - 1;
  const acts: Record<string, (() => void) | false> = {
    ArrowRight: !room.right && (() => step(reader, 1)),
    ArrowLeft: !room.left && (() => step(reader, -1)),
    PageDown: atEnd && (() => step(reader, 1)),
    PageUp: frame.scrollTop <= 0 && (() => step(reader, -1)),
    "+": () => zoomStep(reader, 1),
    "-": () => zoomStep(reader, -1),
    "0": () => reader.zoomTo(1),
  };
  const act = acts[event.key];
  if (!act) return;
  event.preventDefault();
  act();
}
