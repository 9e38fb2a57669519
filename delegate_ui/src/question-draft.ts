/** A question form that is being written: kept on this device until it is handed in or thrown away. */

import { type Signal, signal } from "@preact/signals";
import { isObject } from "../../hub/client/merge.ts";
import { draftMemory } from "../../hub/client/owner/drafts.ts";
import type { Memory } from "../../hub/client/storage.ts";
import { DraftSlot } from "./draft-slot.ts";

export interface QuestionDraft {
  readonly to: string;
  readonly topic: string;
  readonly text: string;
}

export const EMPTY: QuestionDraft = { to: "", topic: "", text: "" };
export const LONGEST_QUESTION = 5_000;
export const LONGEST_TOPIC = 1_000;

export function readQuestion(kept: string | null): QuestionDraft {
  if (kept === null) return EMPTY;
  try {
    const read: unknown = JSON.parse(kept);
    if (!isObject(read)) return EMPTY;
    const text = (value: unknown): string => (typeof value === "string" ? value : "");
    return { to: text(read.to), topic: text(read.topic), text: text(read.text) };
  } catch {
    return EMPTY;
  }
}

export interface QuestionDrafts {
  readonly draft: Signal<QuestionDraft>;
  /** What an oral question will be about: the gold key registers it as well as the key beside a name. */
  readonly topic: Signal<string>;
  belongTo(owner: string): void;
  change(changes: Partial<QuestionDraft>): void;
  drop(): void;
  isSaved(): boolean;
}

export function createQuestionDrafts(memory: Memory = draftMemory): QuestionDrafts {
  const draft = signal(EMPTY);
  const topic = signal("");
  const slot = new DraftSlot("question", memory);
  const set = (next: QuestionDraft): void => {
    draft.value = next;
    const some = next.text !== "" || next.topic !== "";
    slot.write(some ? JSON.stringify(next) : undefined);
  };
  return {
    draft,
    topic,
    belongTo: (owner) => slot.belongTo(owner, (kept) => {
      topic.value = "";
      draft.value = readQuestion(kept);
    }),
    change: (changes) => set({ ...draft.peek(), ...changes }),
    drop: () => set(EMPTY),
    isSaved: () => slot.isSaved(),
  };
}
