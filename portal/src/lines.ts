/** The captions of the latest speech, kept so that a slow reader can finish them. */

import { type ReadonlySignal, signal } from "@preact/signals";
import type { Caption } from "../../hub/client/protocol.ts";

export const MOST_LINES = 40;
export const LINGER_MS = 20_000;

export interface Line {
  readonly id: number;
  readonly text: string;
  /** Words may be missing before it. */
  readonly gap: boolean;
}

export interface Said {
  readonly speech: string;
  readonly speaker: string;
  readonly delay: number;
  readonly lines: readonly Line[];
}

export interface Lines {
  readonly said: ReadonlySignal<Said | undefined>;
  take(caption: Caption): void;
  /** The feed is back after a break, in which the speech may have ended unannounced. */
  resumed(): void;
  clear(): void;
}

export function createLines(): Lines {
  const said = signal<Said | undefined>(undefined);
  let [id, gap] = [0, false];
  let leaving: ReturnType<typeof setTimeout> | undefined;
  const clear = (): void => void (said.value = undefined);
  const linger = (): void => {
    clearTimeout(leaving);
    leaving = setTimeout(clear, LINGER_MS);
  };
  const take = ({ text, speech = "", speaker = "", delay = 0 }: Caption): void => {
    if (!text) return linger();
    clearTimeout(leaving);
    const before = said.value?.speech === speech ? said.value.lines : [];
    said.value = { speech, speaker, delay, lines: [...before, { id: id++, text, gap }].slice(-MOST_LINES) };
    gap = false;
  };
  const resumed = (): void => {
    gap = said.peek() !== undefined;
    linger();
  };
  return { said, take, resumed, clear };
}
