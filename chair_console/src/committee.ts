/** The counting committee at the desk: whether one is there for a ballot, and which open vote may have chosen it. */

import { forRecord } from "../../hub/client/catalogue.ts";
import type { PastVoteShape, PersonShape, PrepareVote, VotePart } from "../../hub/client/protocol.ts";
import { stands } from "../../hub/client/results.ts";
import { type NextAct, DUE } from "./act.ts";
import type { Doing } from "./asking.ts";
import { type Facts, delegatesOf, nameOf } from "./facts.ts";
import { say } from "./words.ts";

export const SIZE = { least: 3, most: 15 } as const;

/** The open votes that were passed, the newest first: one of them chose the committee, or closed a list. */
export function openVotes(f: Facts): readonly PastVoteShape[] {
  const all = (f.votes?.order ?? []).flatMap((id) => f.votes?.votes[id] ?? []);
  return all.filter(stands).filter(({ form, result }) => (form === "named" || form === "hands") && result?.passed === true).reverse();
}

/** The newest of them on a board under this item, unless its members are put down. */
export function unrecorded(f: Facts, item: string | undefined): PastVoteShape | undefined {
  const newest = openVotes(f).find((vote) => vote.about?.part === "board" && vote.item === item);
  return newest?.id === f.desk?.committee?.vote ? undefined : newest;
}

/** Whether figures of paper are still to be entered or confirmed, and this desk's user has to do with it. */
export function waitsForFigures(f: Facts, vote: VotePart): boolean {
  const counting = vote.form === "paper" && (vote.stage === "open" || vote.stage === "closed");
  const stands = vote.sheet === undefined ? vote.entry?.confirmed_by !== undefined : vote.sheet_result !== undefined;
  return counting && !stands && (f.may("EnterSheets") || f.may("ConfirmSheets"));
}

/** Who stands on a ballot that is prepared, or for a post: nobody of them counts. By id, or by name alone. */
export function standing(f: Facts): ReadonlySet<string> {
  const lines = f.vote?.stage === "prepared" ? f.vote.sheet?.lines ?? [] : [];
  const candidates = Object.values(f.elections?.elections ?? {}).filter(({ posts }) => posts.some(({ free }) => free > 0))
    .flatMap((election) => Object.values(election.candidates)).filter(({ withdrawn }) => withdrawn === undefined);
  return new Set([...lines, ...candidates].map(({ person, name }) => person ?? name));
}

/** The last committee's members who may still count, its head first. A dissolved one is read from its vote. */
export function proposedMembers(f: Facts): readonly string[] {
  const last = [...(f.votes?.order ?? [])].reverse().find((id) => f.votes?.votes[id]?.about?.part === "board");
  const members = f.desk?.committee?.members ?? namedIn(f, last ?? "");
  const eligible = new Set(mayCount(f).map(({ id }) => id));
  return members.filter((id) => eligible.has(id));
}

export function mayCount(f: Facts): readonly PersonShape[] {
  const named = standing(f);
  return delegatesOf(f).filter(({ id, name }) => !named.has(id) && !named.has(name));
}

/** Whether nobody may count this ballot yet: none is chosen, or one of them stands on it. */
export function boardMissing(f: Facts, vote: VotePart): boolean {
  if (vote.sheet === undefined) return false;
  const members = f.desk?.committee?.members;
  if (members === undefined) return vote.form === "paper" && f.desk?.preparing.committee === true;
  const named = standing(f);
  return members.some((member) => named.has(member) || named.has(nameOf(f, member)));
}

/** What is due before such a ballot can be opened: the vote on the committee, or putting down whom it chose. */
export function choosingBoard(f: Facts, vote: VotePart): NextAct {
  const shared = { mode: "now" as const, icon: "people" as const, small: DUE, reason: ["desk.board_missing"] as const };
  if (unrecorded(f, vote.item) !== undefined && f.may("ChooseCommittee")) {
    return { ...shared, act: `board:${vote.id}:record`, label: ["desk.step.record_counting_board"], bold: ["desk.step_why.record_counting_board"], does: { open: { is: "committee" } } };
  }
  return { ...shared, act: `board:${vote.id}`, label: ["desk.step.counting_board"], bold: ["desk.board_first"], does: board(vote.item) };
}

/** The vote by which the council chooses it; the names are asked for first. */
export function board(item: string | undefined): Doing {
  return { open: { is: "committee", proposing: { item } } };
}

export function boardVote(f: Facts, members: readonly string[], item: string | undefined): PrepareVote {
  const title = forRecord(() => say("desk.counting_board_title", { names: members.map((id) => nameOf(f, id)).join("; ") }));
  return { do: "PrepareVote", title, about: { kind: "procedure", part: "board" }, ...(item === undefined ? {} : { item }) };
}

/** Whom such a vote has named, in its order. */
export function namedIn(f: Facts, vote: string): readonly string[] {
  const names = (f.votes?.votes[vote]?.title ?? "").split(/[:;] /u);
  return names.flatMap((named) => delegatesOf(f).find(({ name }) => name === named)?.id ?? []);
}
