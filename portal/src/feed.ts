/** Listens to the public feed. Unlike a screen of the hall it tells nothing of its device, and never gives up. */

import { type ReadonlySignal, computed, effect, signal } from "@preact/signals";
import { Connection } from "../../hub/client/connection.ts";
import { isFresh } from "../../hub/client/link.ts";
import { addressOf } from "../../hub/client/live.ts";
import type { FromHub } from "../../hub/client/protocol.ts";
import { type PartSignals, createStore } from "../../hub/client/store.ts";
import { type Said, createLines } from "./lines.ts";
import { type Standing, standingOf } from "./standing.ts";

/** An edge without a session turns everybody away; it may have one soon. */
const AGAIN_MS = 15_000;

/** `idle`: the edge answers, and has no session. */
export type Touch = "connecting" | "fresh" | "idle" | "lost";

export interface Feed {
  readonly parts: PartSignals;
  readonly standing: ReadonlySignal<Standing>;
  readonly touch: ReadonlySignal<Touch>;
  readonly said: ReadonlySignal<Said | undefined>;
}

export function startFeed(): Feed {
  const [store, lines] = [createStore(), createLines()];
  const standing = computed(() => standingOf(store.parts.session.value));
  const { connection, touch } = keepConnected((frame) => {
    if (frame.say === "snapshot") {
      store.takeSnapshot(frame);
      connection.peek().opened();
    }
    if (frame.say === "patch" && store.takePatch(frame) === "gap") connection.peek().send({ say: "refresh" });
    if (frame.say === "caption" && standing.peek() === "open") lines.take(frame);
  });
  effect(() => (standing.value === "open" ? undefined : lines.clear()));
  effect(() => (touch.value === "fresh" ? lines.resumed() : undefined));
  return { parts: store.parts, standing, touch, said: lines.said };
}

function keepConnected(heard: (frame: FromHub) => void): { connection: ReadonlySignal<Connection>; touch: ReadonlySignal<Touch> } {
  const url = addressOf({ screen: "public" }, location);
  const connect = (): Connection => new Connection({ url, healthUrl: "/healthz", hubNow: () => 0, heard, lost: () => undefined });
  const connection = signal(connect());
  const touch = computed((): Touch => {
    const link = connection.value.link.value;
    if (link.ended !== undefined) return "idle";
    if (isFresh(link)) return "fresh";
    return link.open || link.attempt > 0 ? "lost" : "connecting";
  });
  setInterval(() => {
    if (touch.peek() !== "idle") return;
    connection.peek().stop();
    connection.value = connect();
  }, AGAIN_MS);
  return { connection, touch };
}
