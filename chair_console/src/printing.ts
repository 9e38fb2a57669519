/** What is printed during a sitting, filled in for what is under way. */

import { type Facts, inGroup } from "./facts.ts";
import type { Key } from "./words.ts";

export interface Paper {
  readonly name: Key;
  /** Below the session's pages of paper. */
  readonly path: string;
}

export function mayPrint(f: Facts): boolean {
  return f.own?.roles.some((role) => role === "secretary" || role === "clerk" || (role === "presiding" && !inGroup(f))) === true;
}

function paper(name: Key, sheet: string, about: Record<string, string> = {}): Paper {
  return { name, path: `${sheet}/pdf?${new URLSearchParams(about).toString()}` };
}

/** Blank ballots are never for a question that is decided already. */
function nextQuestion({ agenda, vote }: Facts): Record<string, string> {
  const item = agenda?.under_way ?? "";
  return vote?.stage === "prepared" || vote?.stage === "open" ? { item, vote: vote.id } : { item };
}

export function ballotPapers(f: Facts): Paper {
  return paper("desk.print_ballots", "ballots", nextQuestion(f));
}

export function papers(f: Facts): readonly Paper[] {
  const { vote } = f;
  const item = { item: f.agenda?.under_way ?? "" };
  const last = { ...item, vote: vote?.id ?? "" };
  return [
    paper("desk.past_votes", "results"), paper("desk.print_roll", "roll"), paper("desk.print_programme", "programme"),
    ballotPapers(f), paper("desk.print_named", "named", nextQuestion(f)),
    paper("desk.print_minutes", "minutes", vote && (vote.form !== "named" || vote.sheet) ? last : item),
    ...(vote?.form === "paper" ? [paper("desk.print_sealing", "sealing", last)] : []),
    paper("desk.print_series", "series"),
  ];
}

/** Open a paper in a small window, ready to print. Return whether the browser allowed the window. */
export function print({ path }: Paper): boolean {
  return open(`/office/sessions/${document.body.dataset["served"] ?? ""}/paper/${path}`, "_blank", "popup,width=820,height=640") !== null;
}
