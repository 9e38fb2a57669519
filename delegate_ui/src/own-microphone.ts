/** When the voice leaves this machine. A home is private: the chair's call only lets its owner open the microphone. */

import { type ReadonlySignal, computed, effect, signal, untracked } from "@preact/signals";
import { patience } from "../../hub/client/patience.ts";
import type { Live } from "../../hub/client/live.ts";
import { PATIENCE_MS } from "../../hub/client/media/wire.ts";
import { passing } from "../../hub/client/storage.ts";
import { type Microphone, microphoneOf } from "./standing.ts";

type Position = "closed" | "open" | "muted";

const KEPT = "nghitruong.microphone";
/** A turn is one of these, or a speech's id. `ASIDE`: a microphone that is open beside the floor. */
const [NONE, ASKING, ASIDE] = ["", "(asking)", "(aside)"];

export function operates(live: Live): boolean {
  return live.parts.own.value?.roles.includes("room_operator") === true;
}

/** Whether the room's rules let me be heard just now. */
export function myMicrophone({ parts: { own, floor, session } }: Live): Microphone | undefined {
  return own.value && microphoneOf({ own: own.value, floor: floor.value, sitting: session.value?.sittings[session.value.sitting ?? ""] });
}

function turnOf(live: Live): string {
  const [floor, own] = [live.parts.floor.value, live.parts.own.value];
  if (floor === undefined || own?.admitted !== true) return NONE;
  const here = (person: string): boolean => (operates(live) ? live.parts.attendance.value?.people[person]?.room === own.room : person === own.person);
  const open = floor.microphones.open.filter(here);
  if (open.length === 0) return floor.microphones.asking.some(here) ? ASKING : NONE;
  return floor.speech && open.includes(floor.speech.person) ? floor.speech.id : ASIDE;
}

const isCall = (turn: string): boolean => turn !== NONE && turn !== ASKING;

export class OwnMicrophone {
  readonly position = signal<Position>("closed");
  /** A room's operator says that its next speaker may be called; the call uses that up. */
  readonly ready = signal(false);
  private turn = NONE;
  private askedAt = -Infinity;

  /** `takesPart` is undefined until a page that was loaded anew knows where it stands. */
  constructor(live: Live, takesPart: ReadonlySignal<boolean | undefined>) {
    const turn = computed(() => (takesPart.value === undefined ? undefined : takesPart.value ? turnOf(live) : NONE));
    effect(() => {
      const now = turn.value;
      if (now !== undefined) untracked(() => this.turnTo(now, operates(live)));
    });
  }

  /** Before the hub has opened the microphone that was asked for, this holds for a moment. */
  speak(): void {
    if (isCall(this.turn)) this.move("open");
    else this.askedAt = performance.now();
  }

  mute(): void {
    this.askedAt = -Infinity;
    if (this.position.peek() === "open") this.move("muted");
  }

  private turnTo(turn: string, room: boolean): void {
    const position = this.positionAt(turn, room);
    this.turn = turn;
    this.askedAt = -Infinity;
    if (isCall(turn)) this.ready.value = false;
    this.move(position);
  }

  private positionAt(turn: string, room: boolean): Position {
    if (!isCall(turn)) return "closed";
    const kept = (["open", "muted"] as const).find((one) => passing.get(KEPT) === `${one} ${turn}`);
    if (kept !== undefined || room) return kept ?? "open";
    if (turn === ASIDE && (this.turn === ASKING || performance.now() - this.askedAt < patience(PATIENCE_MS))) return "open";
    // Whoever is heard already is not interrupted by getting the floor.
    return this.position.peek() === "open" && (this.turn === ASIDE || turn === ASIDE) ? "open" : "closed";
  }

  private move(position: Position): void {
    passing.set(KEPT, `${position} ${this.turn}`);
    this.position.value = position;
  }
}
