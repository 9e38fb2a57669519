/** How the wall's sound stands, who is told of it, and when. Pure. */

import { type Picture, drawn } from "../../hub/client/scenes/picture.ts";
import type { Playback } from "../../hub/client/protocol.ts";

/** What somebody at the wall can cure comes first. */
export function playbackState(known: { allowed: boolean; device: boolean; connected: boolean }): Playback["state"] {
  if (!known.allowed) return "blocked";
  if (!known.device) return "no_device";
  return known.connected ? "plays" : "unconnected";
}

const REPORT_MS = 500;

/** Told again and again how it stands, passes on each change, at most twice a second. */
export class Reporter {
  private said = "";
  private at = -Infinity;
  private readonly say: (frame: Playback) => void;

  constructor(say: (frame: Playback) => void) {
    this.say = say;
  }

  report(frame: Playback, now: number): void {
    const text = JSON.stringify(frame);
    if (text === this.said || now - this.at < REPORT_MS) return;
    [this.said, this.at] = [text, now];
    this.say(frame);
  }

  /** Another socket knows nothing of what was said. */
  forget(): void {
    this.said = "";
  }
}

/** Whether the display of a room has anybody to play: it is afar itself, or somebody joins it from afar. */
export function needsSound({ session, people, attendance }: Picture, room: string): boolean {
  if (session === undefined || session.hidden || session.stage === "closed") return false;
  if (session.rooms[room]?.kind === "remote") return true;
  return Object.values(people?.people ?? {}).some((person) => {
    const there = session.rooms[attendance?.people[person.id]?.room ?? person.room];
    return there?.kind === "remote" && there.joins === room;
  });
}

export function inSitting({ session }: Picture): boolean {
  const stage = session?.sittings[session.sitting ?? ""]?.stage;
  return stage === "open" || stage === "suspended";
}

/** Before a sitting, while the desk has put nothing on the wall. */
export function isIdle(picture: Picture): boolean {
  return !inSitting(picture) && drawn(picture) === "welcome";
}

export type Warning = "page" | "none";

/** A sitting keeps its scene unless the technician has `asked`; a vote and its result keep it even then. */
export function warning(picture: Picture, { silent, asked }: { silent: boolean; asked: boolean }): Warning {
  const kept = ["vote", "result", "product"].includes(drawn(picture));
  return !kept && (asked || (silent && isIdle(picture))) ? "page" : "none";
}
