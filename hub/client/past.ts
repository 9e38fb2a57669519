/** A screen that shows a past moment inside a page of the office: no socket, and a clock that stands. */

import { batch, signal } from "@preact/signals";
import type { Clock } from "./clock.ts";
import type { Wiring } from "./connection.ts";
import type { Link } from "./link.ts";
import type { FromHub, FromScreen } from "./protocol.ts";

/** The address of the office's page around this screen; undefined on a live one. */
export const past: string | undefined = typeof document === "undefined" ? undefined : document.body?.dataset.past;

/** It shows the time of the last welcome, however long ago that was heard. */
export function standingClock(): Clock {
  const now = signal(0);
  return {
    now,
    trip: signal(undefined),
    hubNow: () => now.peek(),
    heardPong: () => undefined,
    heardWord: (hub) => void (now.value = hub),
    stop: () => undefined,
  };
}

/** Hears the frames that the page around it hands in, and sends nothing. */
export class PastConnection {
  readonly link = signal<Link>({ open: true, level: "live", silence: 0, heardAt: undefined, unreachable: false, attempt: 0, ended: undefined });
  private readonly wiring: Wiring;

  constructor(wiring: Wiring) {
    this.wiring = wiring;
    addEventListener("message", this.hear);
  }

  send(_frame: FromScreen): boolean {
    return false;
  }

  opened(): void {}

  prove(): void {}

  stop(): void {
    removeEventListener("message", this.hear);
  }

  private readonly hear = ({ source, origin, data }: MessageEvent): void => {
    if (source !== parent || origin !== location.origin || typeof data?.frames !== "string") return;
    batch(() => (JSON.parse(data.frames) as FromHub[]).forEach((frame) => this.wiring.heard(frame)));
  };
}
