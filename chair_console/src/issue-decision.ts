/** The council's decision on the groups of issues of a questioning item, as commands. */

import { forRecord } from "../../hub/client/catalogue.ts";
import type { Command, IssueGroupShape, PastVoteShape } from "../../hub/client/protocol.ts";
import { openVotes } from "./committee.ts";
import type { Facts } from "./facts.ts";
import { LONGEST_TITLE } from "./series.ts";
import { say } from "./words.ts";

export const VOTE_NOW = "now";
export const OTHERWISE = "otherwise";
/** Real groups have titles of several lines, and all have to fit one vote's title. */
const shortTitle = ({ title }: IssueGroupShape): string => (title.length > 160 ? `${title.slice(0, 160)}…` : title);

export interface IssueDecision {
  readonly groups: readonly string[];
  /** The id of the vote that decided, `VOTE_NOW` or `OTHERWISE`. */
  readonly how: string;
  readonly decision: string;
}

/** The item's own groups, and those that have no item yet. */
export function groupsFor(f: Facts, item: string): readonly IssueGroupShape[] {
  const all = (f.questioning?.groups_order ?? []).flatMap((id) => f.questioning?.groups[id] ?? []);
  return all.filter((group) => (group.item ?? item) === item);
}

export function voteOnIssues(f: Facts, item: string): PastVoteShape | undefined {
  return openVotes(f).find((vote) => vote.about?.part === "issues" && vote.item === item);
}

/** After a vote, the groups that it named. */
export function usualDecision(f: Facts, item: string): IssueDecision {
  const vote = voteOnIssues(f, item);
  const groups = groupsFor(f, item).filter(
    (group) => vote === undefined || vote.title.includes(`“${shortTitle(group)}”`),
  );
  return { groups: groups.map(({ id }) => id), how: vote?.id ?? VOTE_NOW, decision: "" };
}

export function decisionCommands(f: Facts, item: string, { groups, how, decision }: IssueDecision): readonly Command[] {
  const chosen = groupsFor(f, item).filter(({ id }) => groups.includes(id));
  const proposed = chosen.filter(({ stage }) => stage === "proposed").map(({ id }) => id);
  if (proposed.length > 0 && how === VOTE_NOW) {
    const title = forRecord(() =>
      say("desk.issues_title", { groups: chosen.map((group) => `“${shortTitle(group)}”`).join("; ") }),
    );
    return [
      { do: "PrepareVote", title: title.slice(0, LONGEST_TITLE), item, about: { kind: "procedure", part: "issues" } },
    ];
  }
  const reason = forRecord(() => say("desk.issues_placed"));
  const placing = chosen
    .filter((group) => group.item === undefined)
    .map(({ id, title, respondents }): Command => ({ do: "ChangeGroup", group: id, title, respondents, item, reason }));
  if (proposed.length === 0) return placing;
  return [...placing, { do: "AdoptGroups", groups: proposed, ...(how === OTHERWISE ? { decision } : { vote: how }) }];
}
