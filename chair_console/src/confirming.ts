/** The open votes before and after an election's ballots: on its list, and on the resolution that confirms it. */

import { forRecord } from "../../hub/client/catalogue.ts";
import type { ElectionShape, PrepareVote } from "../../hub/client/protocol.ts";
import type { Doing } from "./asking.ts";
import type { Facts } from "./facts.ts";
import { withProposedForm } from "./hands.ts";
import { say } from "./words.ts";

/** A longer question is not read aloud: it then counts the people in place of naming them. */
const LONGEST_NAMING = 500;

function prepare(f: Facts, vote: Omit<PrepareVote, "do" | "item">, item: string | undefined): Doing {
  return { command: withProposedForm(f, { do: "PrepareVote", ...vote, ...(item ? { item } : {}) }) };
}

export function voteOnList(f: Facts, election: ElectionShape, item: string | undefined): Doing {
  const title = forRecord(() => say("desk.close_list_title"));
  return prepare(f, { title, about: { kind: "procedure", part: "candidates", of: election.id } }, item);
}

/** One resolution confirms all the elections of an item. */
export function confirmingTitle(f: Facts, { item }: ElectionShape): string {
  const elections = (f.elections?.order ?? []).flatMap((id) => f.elections?.elections[id] ?? []);
  const posts = elections
    .filter((election) => election.item === item)
    .flatMap((election) => election.posts.map(({ id, name }) => ({ post: name, names: electedTo(election, id) })))
    .filter(({ names }) => names.length > 0);
  return forRecord(() => {
    const named = posts.map(({ post, names }) => say("desk.confirming_post", { post, names: names.join(", ") }));
    const counted = posts.map(({ post, names }) => `${String(names.length).padStart(2, "0")} ${post}`);
    const total = posts.reduce((sum, { names }) => sum + names.length, 0);
    const fitting = [named.join("; "), counted.join("; ")].find((words) => words.length <= LONGEST_NAMING);
    return say("desk.confirming_title", { posts: fitting ?? say("desk.confirming_count", { count: total }) });
  });
}

function electedTo(election: ElectionShape, post: string): readonly string[] {
  const candidates = election.order.flatMap((id) => election.candidates[id] ?? []);
  return candidates
    .filter((candidate) => candidate.post === post && candidate.ended === "elected")
    .map(({ name }) => name);
}

export function voteOnResolution(f: Facts, election: ElectionShape, item = election.item): Doing {
  return prepare(f, { title: confirmingTitle(f, election), about: { kind: "confirmation", of: election.id } }, item);
}

/** One election for each resolution that is owed. */
export function unconfirmed(f: Facts): readonly ElectionShape[] {
  const elections = (f.desk?.ahead?.unconfirmed ?? []).flatMap((id) => f.elections?.elections[id] ?? []);
  return [...new Map(elections.map((election) => [election.item, election])).values()];
}
