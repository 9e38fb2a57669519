/** One finger, pen or mouse on a page. A second finger means a zoom, and a palm beside a pen means nothing. */

import { GRID } from "../../../../hub/client/documents/shelf.ts";
import { onPage } from "./ink.ts";
import type { Point } from "./note.ts";

export interface Contact {
  move(point: Point): void;
  /** `kept` is false for what was not meant as writing. */
  end(kept: boolean): void;
}

/** `rubs` is true for the back end of a pen. */
export type Begin = (point: Point, rubs: boolean) => Contact | undefined;

/** The two fingers of a zoom come down within this time. */
const TOGETHER_MS = 250;
/** A hand rests on the glass while its pen is near. */
const PALM_MS = 1000;
const PEN_ERASER = 32;

export class Contacts {
  private readonly surface: HTMLElement;
  private readonly begin: Begin;
  private readonly ended = new AbortController();
  private down: { contact: Contact; first: PointerEvent } | undefined;
  private penAt = -Infinity;

  constructor(surface: HTMLElement, begin: Begin) {
    this.surface = surface;
    this.begin = begin;
    const { signal } = this.ended;
    surface.addEventListener("pointerdown", (event) => this.press(event), { signal });
    surface.addEventListener("pointermove", (event) => this.move(event), { signal });
    for (const type of ["pointerup", "pointercancel"] as const) surface.addEventListener(type, (event) => this.lift(event), { signal });
    surface.addEventListener("touchmove", (event) => this.nearPen(event) && event.stopPropagation(), { signal, passive: true });
    surface.addEventListener("contextmenu", (event) => event.preventDefault(), { signal });
    addEventListener("pagehide", () => this.end(true), { signal });
  }

  /** Ends what is in progress; the rest of that touch does nothing. */
  end(kept: boolean): void {
    const { down } = this;
    this.down = undefined;
    down?.contact.end(kept);
  }

  stop(): void {
    this.end(true);
    this.ended.abort();
  }

  private nearPen({ timeStamp }: Event): boolean {
    return this.down?.first.pointerType === "pen" || timeStamp - this.penAt < PALM_MS;
  }

  private press(event: PointerEvent): void {
    const touch = event.pointerType === "touch";
    if ((touch && this.nearPen(event)) || (event.pointerType === "mouse" && event.button !== 0)) return;
    if (this.down) this.end(event.pointerType !== "pen" && event.timeStamp - this.down.first.timeStamp > TOGETHER_MS);
    if (touch && !event.isPrimary) return;
    const contact = this.begin(this.pointOf(event), (event.buttons & PEN_ERASER) !== 0);
    if (contact === undefined) return;
    this.down = { contact, first: event };
    this.surface.setPointerCapture(event.pointerId);
  }

  private move(event: PointerEvent): void {
    if (event.pointerType === "pen") this.penAt = event.timeStamp;
    if (event.pointerId !== this.down?.first.pointerId) return;
    // Missing on plain HTTP and in older Safari.
    const between = "getCoalescedEvents" in event ? event.getCoalescedEvents() : [];
    for (const one of between.length > 0 ? between : [event]) this.down?.contact.move(this.pointOf(one));
  }

  private lift(event: PointerEvent): void {
    if (event.pointerType === "pen") this.penAt = event.timeStamp;
    if (event.pointerId === this.down?.first.pointerId) this.end(true);
  }

  private pointOf({ clientX, clientY }: PointerEvent): Point {
    const { left, top, width, height } = this.surface.getBoundingClientRect();
    return [onPage(((clientX - left) / width) * GRID), onPage(((clientY - top) / height) * GRID)];
  }
}
