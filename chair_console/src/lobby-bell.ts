/** The lobby on this desk: its bell, and the word to those who wait that their name really stands on the screen. */

import { computed, effect } from "@preact/signals";
import { ring, wakeSound } from "../../hub/client/alarm.ts";
import type { Desk } from "./desk.ts";
import { MOST_AT_ONCE, hasLobby, watchLobby } from "./lobby.ts";

/** A crowd that comes together rings once. */
const REST_MS = 2000;
const LOOK_MS = 500;
/** At its very edge a point is rounded onto the neighbour. */
const INSET_PX = 3;

export function keepLobby({ live, facts }: Desk): void {
  const keeps = computed(() => hasLobby(facts.value));
  let rung = -Infinity;
  const bell = (): void => {
    if (!keeps.peek() || performance.now() - rung < REST_MS) return;
    rung = performance.now();
    ring("lobby");
  };
  const referred = computed(() => ({
    waiting: Object.values(live.media.lobby.value).flatMap((wait) => (wait.referred ? [String(wait.referred)] : [])),
  }));
  effect(() => { if (keeps.value) wakeSound(); });
  watchLobby(live.media.link, bell);
  watchLobby(referred, () => { if (!facts.peek().own?.roles.includes("presiding")) bell(); });
  setInterval(() => {
    const unseen = Object.entries(live.media.lobby.peek()).filter(([, wait]) => wait.seen === undefined).map(([key]) => key);
    const parties = unseen.filter(inSight).slice(0, MOST_AT_ONCE);
    if (parties.length > 0) live.media.say({ say: "saw", parties });
  }, LOOK_MS);
}

function inSight(key: string): boolean {
  return document.visibilityState === "visible" && [...document.querySelectorAll(`[data-waits="${CSS.escape(key)}"]`)].some(standsWhole);
}

/** Not cut off, scrolled away or covered: both ends of each of its lines are what a finger would meet. */
function standsWhole(name: Element): boolean {
  const lines = [...name.getClientRects()];
  return lines.length > 0 && lines.every(({ left, right, top, height }) =>
    [left + INSET_PX, right - INSET_PX].every((x) => document.elementFromPoint(x, top + height / 2) === name));
}
