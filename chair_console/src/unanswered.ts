/** Questions that were asked and not answered: ending their item makes them owed in writing. */

import type { Command, QuestionShape } from "../../hub/client/protocol.ts";
import { type Doing, asks } from "./asking.ts";
import { type Facts, nameOf } from "./facts.ts";

const OPEN: ReadonlySet<QuestionShape["stage"]> = new Set(["asking", "asked", "follow_up"]);

/** Those of the item under way. */
export function unanswered(f: Facts): readonly QuestionShape[] {
  const all = (f.questioning?.order ?? []).flatMap((id) => f.questioning?.questions[id] ?? []);
  return all.filter(({ item, stage }) => item !== undefined && item === f.agenda?.under_way && OPEN.has(stage));
}

/** Those of all items, and the question forms that nobody has answered. */
export function owedAtClosing(f: Facts): number {
  const all = Object.values(f.questions?.questions ?? {});
  return all.filter(
    ({ stage, text }) => OPEN.has(stage) || (text !== "" && ["submitted", "registered", "skipped"].includes(stage)),
  ).length;
}

/** Sends a command that ends the item under way, after a warning if it leaves questions open. */
export function endingItem(f: Facts, command: Command): Doing {
  const left = unanswered(f);
  if (left.length === 0) return { command };
  return asks({
    title: ["desk.unanswered_count", { count: left.length }],
    consequence: ["desk.unanswered_then", { names: left.map(({ person }) => nameOf(f, person)).join(", ") }],
    danger: ["desk.finish_item"],
    run: () => command,
  });
}
