/** A vote on a matter that has a result opens only with a reason, however it was prepared. */

import { dated } from "../../hub/client/format.ts";
import type { Command, VotePart } from "../../hub/client/protocol.ts";
import { plainVerdict } from "../../hub/client/verdict.ts";
import type { NextAct } from "./act.ts";
import { bareTitle } from "./aloud.ts";
import { asks } from "./asking.ts";
import { type Facts, itemOf } from "./facts.ts";
import { say, told } from "./words.ts";

function earlierResults(f: Facts, vote: VotePart): string[] {
  return (vote.replaces ?? [])
    .flatMap((id) => f.votes?.votes[id] ?? [])
    .map((earlier) => {
      const { id, at, result, tally, title } = earlier;
      const outcome =
        result && tally
          ? `${plainVerdict(earlier, result.passed)} ${tally.in_favour}/${result.base}`
          : say("desk.earlier_declared");
      const listed = vote.standing?.[id]?.items?.map((item) => bareTitle(itemOf(f, item)?.title ?? title)) ?? [];
      return say("desk.earlier_result_of", {
        drafts: (listed.length > 0 ? listed : [title]).map((name) => `“${name}”`).join(", "),
        outcome,
        time: dated(at / 1000),
      });
    });
}

/** Any warning that the key already had becomes part of the same question. */
export function withRepeatReason(f: Facts, act: NextAct): NextAct {
  const { does } = act;
  if (does === undefined || f.vote?.replaces === undefined) return act;
  const asked = "open" in does && does.open.is === "ask" ? does.open.asking : undefined;
  const command = "command" in does ? does.command : asked?.run("");
  if (command?.do !== "OpenVote") return act;
  const warnings = [
    ...(asked ? [told(asked.consequence)] : []),
    ...("warned" in does ? [say("desk.makes_public_then")] : []),
  ];
  const consequence = [...earlierResults(f, f.vote), say("desk.ask_repeat_then"), ...warnings].join(" ");
  const run = (reason: string): Command => ({ ...command, repeat_reason: reason });
  return {
    ...act,
    bold: ["desk.has_result"],
    does: asks({ title: ["desk.ask_repeat"], consequence, reason: "required", danger: ["words.open_vote"], run }),
  };
}
