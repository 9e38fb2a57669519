/** Fetches the voters' questions that were passed to the chair. */

import { fetchPatiently } from "../../hub/client/patience.ts";
import type { Role } from "../../hub/client/protocol.ts";
import { inCouncilHall } from "./change-person.ts";
import { type Facts, itemOf } from "./facts.ts";

const REFRESH_MS = 10_000;
const READERS: ReadonlySet<Role> = new Set(["presiding", "secretary", "clerk"]);

interface VoterQuestion {
  readonly number: number;
  readonly text: string;
  readonly voters: number;
}

export interface PassedQuestions {
  readonly questions: readonly VoterQuestion[];
  /** The last attempt to fetch them failed. */
  readonly stale: boolean;
}

export function showsVoterQuestions(f: Facts): boolean {
  const reads = f.own?.roles.some((role) => READERS.has(role)) === true;
  return reads && inCouncilHall(f) && itemOf(f, f.agenda?.under_way)?.kind === "questioning";
}

/** Reports the questions now and every few seconds, until the returned function is called. */
export function watchVoterQuestions(session: number, report: (passed: PassedQuestions) => void): () => void {
  const watching = new AbortController();
  let questions: readonly VoterQuestion[] = [];
  let timer: ReturnType<typeof setTimeout> | undefined;
  const refresh = async (): Promise<void> => {
    const fetched = await fetchQuestions(session, watching.signal).catch(() => null);
    if (watching.signal.aborted) return;
    questions = fetched ?? questions;
    report({ questions, stale: fetched === null });
    timer = setTimeout(() => void refresh(), REFRESH_MS);
  };
  void refresh();
  return () => {
    watching.abort();
    clearTimeout(timer);
  };
}

async function fetchQuestions(session: number, signal: AbortSignal): Promise<readonly VoterQuestion[] | null> {
  const answer = await fetchPatiently(`/office/sessions/${session}/voter-questions/chair`, { signal });
  // An installation may have switched the module off.
  if (answer.status === 404) return [];
  return answer.ok ? ((await answer.json()) as VoterQuestion[]) : null;
}
