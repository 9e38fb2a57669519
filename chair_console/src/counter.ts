/** Who stands at this desk to enter figures, and what they have typed; whoever is signed in stays so. */

import { signal } from "@preact/signals";
import { fetchPatiently } from "../../hub/client/patience.ts";
import { newId } from "../../hub/client/ids.ts";
import type { VotePart } from "../../hub/client/protocol.ts";
import type { Typed } from "./counting.ts";
import { say } from "./words.ts";

export interface Counter {
  readonly turn: string;
  readonly person: string;
  readonly proof: string;
  readonly typed: Typed;
  /** The hands typed are the sums of all places, not the hall's alone. */
  readonly whole?: boolean;
}

const counter = signal<Counter | undefined>(undefined);

/** A turn ends when the hub has the entry, even if its answer was lost: the next person must not see the figures. */
function turnOf(vote: VotePart, person: string): string {
  return [vote.id, person, vote.count?.at[vote.count.by.indexOf(person)], vote.entry?.id].join(":");
}

export function counterAt(vote: VotePart): Counter | undefined {
  const now = counter.value;
  return now && vote.count && now.turn === turnOf(vote, now.person) ? now : undefined;
}

export function write(typed: Typed): void {
  counter.value = counter.value && { ...counter.value, typed };
}

export function countWhole(whole: boolean): void {
  counter.value = counter.value && { ...counter.value, whole };
}

export function stepBack(): void {
  counter.value = undefined;
}

export function countsPage(): string {
  return `/office/sessions/${document.body.dataset["served"] ?? ""}/counts`;
}

export interface Refusal { readonly reason: string; readonly text: string }

async function post<Answer extends object>(vote: VotePart, what: string, fields: Typed): Promise<Answer | Refusal> {
  const place = `${countsPage()}/${vote.id}`;
  try {
    const { token } = await (await fetchPatiently(`${place}/counter`)).json() as { token: string };
    const body = new URLSearchParams({ ...fields, token });
    return await (await fetchPatiently(`${place}/${what}`, { method: "POST", body })).json() as Answer | Refusal;
  } catch {
    return { reason: "unanswered", text: say("desk.unanswered") };
  }
}

/** Whoever shows their card again, because a long sheet outlasted the proof, keeps what they typed. */
export async function stepUp(vote: VotePart, who: Typed): Promise<Refusal | undefined> {
  const answer = await post<{ person: string; proof: string }>(vote, "counter", who);
  if ("reason" in answer) return answer;
  const turn = turnOf(vote, answer.person);
  counter.value = { typed: {}, ...(counter.value?.turn === turn && counter.value), ...answer, turn };
  return undefined;
}

export async function handIn(vote: VotePart, { person, proof, whole }: Counter, figures: Readonly<Record<string, number>>): Promise<Refusal | undefined> {
  const answer = await post<{ reason?: undefined }>(vote, "figures", { person, proof, ask: newId(), ...(!whole && { hall_only: "on" }), figures: JSON.stringify(figures) });
  if (answer.reason !== undefined) return answer;
  // A late answer must not send away the next person, who may have stepped up meanwhile.
  if (counter.peek()?.proof === proof) stepBack();
  return undefined;
}
