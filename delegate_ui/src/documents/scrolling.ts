/** Keeps the scrolled pages and the reader's place in step, through turns, zooms and a rotated screen. */

import { batch, effect, signal, untracked } from "@preact/signals";
import { GRID } from "../../../hub/client/documents/shelf.ts";
import { type Gestures, type Point, roomIn, watchPinches, watchSwipes } from "./gestures.ts";
import { TEXT_SIZES, ZOOM_STEP, isReflowed, pageBeside, pagesShown, step, textSize } from "./layout.ts";
import { type Reader, ZOOM } from "./reader.ts";
import { type Anchor, anchorsOf, heightAt, pixelsAt } from "./reflow/places.ts";

const MAP_ZOOM_STEP = 1.6;
/** Of the frame's height; the rest stays in sight, so that no line is skipped. */
const SCREENFUL = 0.88;
/** In pixels: less than this is the page's margin, and not worth a press. */
const LEAST_SCROLL = 24;

/** The pages on the screen. */
let shown: { scrollOn(way: 1 | -1): void; zoomAtMiddle(factor: number): void } | undefined;
/** Whether more of the page lies above the screen, and below it. */
const [moreAbove, moreBelow] = [signal(false), signal(false)];

const moreOfPage = (way: 1 | -1): boolean => (way > 0 ? moreBelow : moreAbove).value;
const textSizeBeside = (way: 1 | -1) => TEXT_SIZES[TEXT_SIZES.indexOf(textSize.value) + way];

export const mayPage = (reader: Reader, way: 1 | -1): boolean => moreOfPage(way) || pageBeside(reader, way) !== undefined;

/** Moves by a screenful: through the page, then to the top of the next or the foot of the one before. */
export function pageOn(reader: Reader, way: 1 | -1): void {
  const page = pageBeside(reader, way);
  if (moreOfPage(way)) shown?.scrollOn(way);
  else if (page !== undefined) reader.turn(page, way > 0 ? 0 : GRID);
}

export function mayZoom(reader: Reader, way: 1 | -1): boolean {
  if (isReflowed(reader)) return textSizeBeside(way) !== undefined;
  return way > 0 ? reader.zoom.value < reader.mostZoom.value : reader.zoom.value > ZOOM.least;
}

/** Text keeps the beginnings of its lines in sight; a map keeps its middle. */
export function zoomStep(reader: Reader, way: 1 | -1): void {
  const isMap = pagesShown(reader).some((page) => reader.version.peek()?.pages[page - 1]?.tiles);
  if (isReflowed(reader)) textSize.value = textSizeBeside(way) ?? textSize.value;
  else if (isMap) shown?.zoomAtMiddle(MAP_ZOOM_STEP ** way);
  else reader.zoomTo(reader.zoom.peek() * ZOOM_STEP ** way);
}

/** Pairs heights on the page with those in `sheets`: its two ends, and the top of each reflowed block. */
function anchorsIn(sheets: HTMLElement): Anchor[] {
  const blocks = [...sheets.querySelectorAll<HTMLElement>("[data-top]")];
  return anchorsOf(blocks.map((block) => [Number(block.dataset.top), block.offsetTop]), sheets.offsetHeight);
}

/** `frame` scrolls, and `sheets` in it holds the pages. Returns what ends it. */
export function keepInStep(reader: Reader, frame: HTMLElement, sheets: HTMLElement): () => void {
  const ended = new AbortController();
  const { signal } = ended;
  let placedAt = 0;
  const heightOf = (pixels: number): number => Math.round(heightAt(anchorsIn(sheets), pixels));
  const note = (): void => batch(() => {
    placedAt = frame.scrollTop;
    moreAbove.value = placedAt > LEAST_SCROLL;
    moreBelow.value = placedAt + frame.clientHeight < frame.scrollHeight - LEAST_SCROLL;
  });
  const tell = (): void => {
    note();
    reader.scrolled(heightOf(frame.scrollTop));
  };
  const follow = (): void => untracked(() => {
    const { page = 1, y = 0 } = reader.place.value ?? {};
    sheets.style.setProperty("--zoom", String(reader.zoom.value));
    frame.scrollTop = pixelsAt(anchorsIn(sheets), y);
    // Where the top of the screen stands at a page's foot is known only once that page is laid out.
    if (y === GRID && sheets.querySelector(`:scope > [data-page="${page}"]:not(.rd-flow[aria-busy=true])`)) tell();
    else note();
  });
  // A finger that was down when a vote opened may still drag.
  frame.addEventListener("scroll", () => Math.abs(frame.scrollTop - placedAt) > 1 && (reader.covered.peek() ? follow() : tell()), { signal });
  const [sizes, contents] = [new ResizeObserver(follow), new MutationObserver(follow)];
  for (const element of [frame, sheets]) sizes.observe(element);
  contents.observe(sheets, { childList: true });
  const stop = effect(() => { void [reader.jumps.value, reader.zoom.value]; follow(); });
  const gestures = gesturesOn(reader, frame, sheets, tell);
  shown = {
    scrollOn(way) {
      frame.scrollTop += way * SCREENFUL * frame.clientHeight;
      reader.turn(reader.page.peek(), heightOf(frame.scrollTop));
    },
    zoomAtMiddle(factor) {
      const [view, page] = [frame.getBoundingClientRect(), sheets.getBoundingClientRect()];
      const middle = { x: view.x + frame.clientWidth / 2, y: view.y + frame.clientHeight / 2 };
      gestures.pinch(factor, page.height < frame.clientHeight ? { ...middle, y: page.y + page.height / 2 } : middle, middle);
    },
  };
  watchSwipes(frame, gestures, signal);
  watchPinches(frame, gestures, signal);
  document.addEventListener("keydown", (event) => gestures.allowed() && onKey(reader, frame, event), { signal });
  return () => { ended.abort(); sizes.disconnect(); contents.disconnect(); stop(); };
}

function gesturesOn(reader: Reader, frame: HTMLElement, sheets: HTMLElement, tell: () => void): Gestures {
  let spread = 1;
  const resizeText = (factor: number): void => {
    spread *= factor;
    if (spread < ZOOM_STEP && spread > 1 / ZOOM_STEP) return;
    zoomStep(reader, spread > 1 ? 1 : -1);
    spread = 1;
  };
  const pinch = (factor: number, from: Point, to: Point): void => {
    if (isReflowed(reader)) return resizeText(factor);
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
  const acts: Record<string, (() => void) | false> = {
    ArrowRight: !room.right && (() => step(reader, 1)),
    ArrowLeft: !room.left && (() => step(reader, -1)),
    PageDown: () => pageOn(reader, 1),
    PageUp: () => pageOn(reader, -1),
    "+": () => zoomStep(reader, 1),
    "-": () => zoomStep(reader, -1),
    "0": () => reader.zoomTo(1),
  };
  const act = acts[event.key];
  if (!act) return;
  event.preventDefault();
  act();
}
