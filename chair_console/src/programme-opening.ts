/** Opens the first sitting and the vote on the programme together, as four ordinary commands. */

import type { PrepareVote, SittingShape } from "../../hub/client/protocol.ts";
import { type NextAct, STEP } from "./act.ts";
import { asks } from "./asking.ts";
import { type Facts, itemOf } from "./facts.ts";
import { proposesHands } from "./hands.ts";
import { ruleName, told } from "./words.ts";

/** Replaces the `usual` opening where the settings allow it, a quorum is present and the chair has not skipped it. */
export function withProgrammeVote(f: Facts, sitting: SittingShape, usual: NextAct): NextAct {
  const item = itemOf(f, f.desk?.ahead?.opening_vote);
  const preparing = f.desk?.preparing;
  const rule = preparing?.rules["majority_of_total"];
  const act = `${STEP}open_with_programme:${sitting.id}`;
  if (!item || !preparing || !rule || !f.attendance?.quorate || f.passedOver?.has(act)) return usual;
  const hands = proposesHands(f);
  const prepare: PrepareVote = {
    do: "PrepareVote",
    title: item.title,
    item: item.id,
    about: { kind: "agenda" },
    rule: rule.id,
    form: hands ? "hands" : "named",
  };
  const does = asks({
    title: ["desk.ask_open_with_programme", { sitting: sitting.title }],
    consequence: [
      hands ? "desk.ask_open_with_hands_then" : "desk.ask_open_with_programme_then",
      { title: item.title, seconds: preparing.seconds, rule: told(ruleName(rule)) },
    ],
    danger: ["desk.open_with_programme"],
    run: () => ({ do: "OpenSitting", sitting: sitting.id }),
    // A vote's id is the number of the event that prepared it.
    after: [{ do: "StartItem", item: item.id }, prepare, (recorded) => ({ do: "OpenVote", vote: String(recorded) })],
  });
  return {
    ...usual,
    act,
    reason: hands ? ["desk.by_hands"] : sitting.title,
    label: ["desk.open_with_programme"],
    does,
  };
}
