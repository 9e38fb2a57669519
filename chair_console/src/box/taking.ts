/** How a vote is taken, as a form offers it: the verifiable kind is one more choice beside the hub's forms. */

import type { ElectionShape, Form, VotePart } from "../../../hub/client/protocol.ts";
import type { Facts } from "../facts.ts";

export type Taking = Form | "verifiable";

export function offered<T extends Taking>(f: Facts, all: readonly T[]): readonly T[] {
  const { secret, verifiable } = f.desk?.preparing ?? {};
  return all.filter((one) => (one !== "secret" || secret) && (one !== "verifiable" || verifiable));
}

/** What the council no longer allows becomes paper, and never an open vote. */
export function takingOf(f: Facts, vote: Pick<VotePart, "form" | "verifiable">): Taking {
  return offered(f, [vote.verifiable ? "verifiable" : vote.form])[0] ?? "paper";
}

export function nextRoundTaking(f: Facts, election: ElectionShape): Taking {
  const last = election.ballots.flatMap((id) => f.votes?.votes[id] ?? []).pop();
  return last ? takingOf(f, last) : "paper";
}

export function formOf(taking: Taking): { form: Form; verifiable?: true } {
  return taking === "verifiable" ? { form: "secret", verifiable: true } : { form: taking };
}

export function isTimed(taking: Taking): boolean {
  return taking !== "hands" && taking !== "paper";
}

const TO_CHECK_SECONDS = 180;

/** The usual half minute is too short to check a ballot with a phone and cast another. */
export function secondsFor(taking: Taking, seconds: number): number {
  return taking === "verifiable" ? Math.max(seconds, TO_CHECK_SECONDS) : seconds;
}
