/** What the chair must know of a vote's texts before opening it or declaring its result. */

import type { TextShape, VotePart } from "../../hub/client/protocol.ts";
import { textName, withOwnTexts } from "../../hub/client/vote-texts.ts";
import { type Shown, numberOf } from "./facts.ts";
import { say } from "./words.ts";

function warningsOf(one: TextShape, prepared: boolean): (string | false)[] {
  const name = textName(one);
  return [
    one.withdrawn === true && say("desk.text_withdrawn", { name }),
    one.newer !== undefined && say("desk.text_newer", { name, number: one.newer }),
    prepared && one.last_voted !== undefined && say("desk.text_changed", { name, number: one.last_voted }),
    // Many annexes are never opened; only a revised one is worth a warning.
    prepared && one.unopened === true && (!one.annex || one.number > 1) && say("desk.text_unopened", { name }),
  ];
}

/** In a list vote, each warning comes once and names its items. */
export function textWarnings(f: Shown, vote: VotePart): string[] {
  if (vote.stage === "declared" || vote.stage === "annulled") return [];
  const items = new Map<string, Set<number | undefined>>();
  for (const one of withOwnTexts(vote, f.own).texts ?? []) {
    for (const warning of warningsOf(one, vote.stage === "prepared")) {
      if (warning) items.set(warning, new Set(items.get(warning)).add(numberOf(f.agenda, one.item)));
    }
  }
  const listed = vote.about?.kind === "consent";
  return [...items].map(([warning, numbers]) =>
    listed ? `${say("words.item", { number: [...numbers].join(", ") })} · ${warning}` : warning,
  );
}
