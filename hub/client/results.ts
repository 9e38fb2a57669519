/** What the hub says has become of a result, in the same words on every screen. */

import { text } from "./catalogue.ts";
import { numberOf } from "./figures.ts";
import { dated, of } from "./format.ts";
import type { AgendaPart, PastVoteShape, StandingShape, VotePart } from "./protocol.ts";
import { textNames, textNamesOfItem } from "./vote-texts.ts";

export type PastOutcome = "adopted" | "rejected" | "annulled" | "replaced" | "unseen";

/** Whether a result still counts, at least in part. */
export function stands({ stage, status }: PastVoteShape): boolean {
  return stage === "declared" && status !== "replaced";
}

/** "unseen": a ballot on persons, or a result that this viewer may not see. */
export function pastOutcome(past: PastVoteShape): PastOutcome {
  if (past.stage === "annulled") return "annulled";
  if (past.status === "replaced") return "replaced";
  if (past.result === undefined) return "unseen";
  return past.result.passed ? "adopted" : "rejected";
}

export function replacementNote(vote: VotePart | PastVoteShape): string | undefined {
  if ("status" in vote && vote.status === "partly_replaced") return text("words.partly_replaced");
  return vote.replaces === undefined ? undefined : text("words.replaces");
}

export function repeatReason({ repeat_reason: reason }: VotePart | PastVoteShape): string | undefined {
  return reason === undefined ? undefined : text("words.repeat_reason", { reason });
}

/** The drafts and versions that a standing result is on; empty where that goes without saying. */
function standingSubject(agenda: AgendaPart | undefined, { title, items, texts }: StandingShape): string {
  return (
    items
      ?.map((item) => {
        const [name, version] = [
          text("words.item", { number: numberOf(agenda, item) ?? "…" }),
          textNamesOfItem(texts, item),
        ];
        return version ? `${name} (${version})` : name;
      })
      .join(", ") ?? (title === undefined ? textNames(texts) : `“${title}”`)
  );
}

/** "được thông qua (57/85 tán thành)"; empty without figures. No line may break after the "không". */
function standingOutcome({ passed, in_favour: count, base }: StandingShape): string {
  if (count === undefined || base === undefined) return "";
  return text(passed ? "words.standing_adopted" : "words.standing_rejected", { count: of(count, base) }).replace(
    / (?!\()/gu,
    "\u00A0",
  );
}

/** After an annulment: one sentence for each result that counts instead. */
export function standingNotes(agenda: AgendaPart | undefined, standing: VotePart["standing"]): string[] {
  return Object.values(standing ?? {}).map((one) => {
    const details = [standingSubject(agenda, one), standingOutcome(one)].filter(Boolean).join(" ");
    return `${text("words.still_stands", { time: dated(one.at / 1000) })}${details && `: ${details}`}.`;
  });
}
