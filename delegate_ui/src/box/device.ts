/** What the voter's and the member's side of a verifiable vote both stand on. */

import type { ReadonlySignal, Signal } from "@preact/signals";
import type { Outcome } from "../../../hub/client/asks.ts";
import type { Live } from "../../../hub/client/live.ts";
import type { VoteBoxShape, VotePart } from "../../../hub/client/protocol.ts";
import type { Memory } from "../../../hub/client/storage.ts";

export interface Device {
  readonly live: Pick<Live, "parts" | "ballot" | "ask" | "press">;
  readonly fresh: ReadonlySignal<boolean>;
  readonly session: string;
  readonly person: string;
  /** Whoever reads it is told when it changes, also in another tab. */
  readonly memory: Memory;
  /** Counts the presses of "Thử lại". */
  readonly tries: Signal<number>;
  /** The person has gone, and all work ends. */
  readonly gone: AbortSignal;
  /** A list from the hub; nothing if it could not be had. */
  fetch(what: string): Promise<readonly string[] | undefined>;
  pause(ms: number): Promise<void>;
}

/** Why a step did not go through: the storage, or the hub's answer. */
export type Mishap = "storage" | Outcome;

export function watched(memory: Memory, writes: Signal<number>): Memory {
  return {
    get(key) {
      void writes.value;
      return memory.get(key);
    },
    set(key, value) {
      if ((memory.get(key) ?? undefined) === value) return;
      memory.set(key, value);
      writes.value = writes.peek() + 1;
    },
  };
}

export interface Poll { readonly vote: VotePart; readonly box: VoteBoxShape }

/** The two parts arrive one after the other, and for a moment may be of different votes. */
export function pollOf({ parts }: Pick<Live, "parts">): Poll | undefined {
  const [vote, box] = [parts.vote.value, parts.box.value?.vote];
  return vote && box?.vote === vote.id ? { vote, box } : undefined;
}
