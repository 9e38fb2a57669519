/** What is said beside the journal while a document is presented: the pointer, and how many follow. */

import { type ReadonlySignal, signal } from "@preact/signals";
import type { Follow, Followers, Point, Pointer } from "./protocol.ts";

export interface FollowingWire {
  /** Where the presenter points just now; only for screens that follow. */
  readonly pointer: ReadonlySignal<Pointer | undefined>;
  /** How many delegates follow; only desks and the presenter are told. */
  readonly followers: ReadonlySignal<number | undefined>;
  /** Asks for both, also after a reconnection, until what it returns is called. */
  follow(): () => void;
  /** May be called for every move of the hand; without `x`, the pointing ends. */
  point(at: Omit<Point, "say">): void;
}

export interface FollowingEnd extends FollowingWire {
  heard(frame: Pointer | Followers): void;
  opened(): void;
  lost(): void;
}

/** Half of the frames after which the hub calls a screen's commands too many. */
const SEND_MS = 100;
/** A pointer that rests is said again, so a lost frame mends itself and a lost presenter leaves no ring. */
const REPEAT_MS = 2000;
const FADE_MS = 5000;

function pointing(send: (frame: Point) => unknown): FollowingWire["point"] {
  let latest: Point | undefined;
  let said: Point | undefined;
  let pause: ReturnType<typeof setTimeout> | undefined;
  let repeat: ReturnType<typeof setTimeout> | undefined;
  const say = (): void => {
    if (latest === undefined) return;
    send(said = latest);
    clearTimeout(repeat);
    if (latest.x !== undefined) repeat = setTimeout(say, REPEAT_MS);
    pause = setTimeout(() => {
      pause = undefined;
      if (latest !== said) say();
    }, SEND_MS);
  };
  return (at) => {
    latest = { say: "point", ...at };
    if (pause === undefined) say();
  };
}

export function createFollowingWire(send: (frame: Follow | Point) => unknown): FollowingEnd {
  const pointer = signal<Pointer | undefined>(undefined);
  const followers = signal<number | undefined>(undefined);
  let wanted = 0;
  let fading: ReturnType<typeof setTimeout> | undefined;
  const lost = (): void => {
    clearTimeout(fading);
    pointer.value = followers.value = undefined;
  };
  return {
    pointer, followers, lost,
    point: pointing(send),
    follow() {
      if ((wanted += 1) === 1) send({ say: "follow" });
      return () => {
        if ((wanted -= 1) > 0) return;
        send({ say: "follow", on: false });
        lost();
      };
    },
    opened: () => void (wanted > 0 && send({ say: "follow" })),
    heard(frame) {
      if (frame.say === "followers") return void (followers.value = frame.count);
      pointer.value = frame;
      clearTimeout(fading);
      fading = setTimeout(() => { pointer.value = undefined; }, FADE_MS);
    },
  };
}
