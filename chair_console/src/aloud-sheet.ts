/** A declared election or rating in the chair's words: the ballots, every person's figures, and what follows. Pure. */

import { percent } from "../../hub/client/format.ts";
import type { PeoplePart, SheetLineShape, SheetResultShape, SheetShape } from "../../hub/client/protocol.ts";
import { groupsOf } from "../../hub/client/sheet-groups.ts";
import { limitBase, markWord, outcomeWord, sayBallot } from "../../hub/client/sheet-words.ts";
import { language } from "../../hub/client/theme.ts";
import { say } from "./words.ts";

export interface Aloud {
  readonly opening: string;
  readonly list: readonly string[];
  readonly closing: readonly string[];
}

/** As it stands inside a sentence; "UBND" keeps its capitals. */
export function uncapped(words: string): string {
  return words.replace(/^\p{Lu}(?!\p{Lu})/u, (letter) => letter.toLowerCase());
}

const capitalised = (words: string): string => words.charAt(0).toUpperCase() + words.slice(1);
const TITLED = /^(?:ông|bà|đồng chí|đ\/c)\s/iu;

/** Where the list of people gives no sex, the chair chooses between "ông" and "bà": a name does not tell. */
export function withHonorific({ name, person }: Pick<SheetLineShape, "name" | "person">, people: PeoplePart | undefined): string {
  const listed = people?.people[person ?? ""];
  // "Ông" is also a family name, so only a name that was typed freely can bring its own title.
  if (listed?.name !== name && TITLED.test(name.normalize())) return name;
  return say(`desk.aloud_person.${listed?.sex ?? "unknown"}`, { name });
}

export function sheetAloud(council: string, bare: SheetShape, result: SheetResultShape, people: PeoplePart | undefined): Aloud {
  const sheet = { ...bare, lines: bare.lines.map((line) => ({ ...line, name: withHonorific(line, people) })) };
  const { issued, returned, valid, invalid } = result;
  return {
    opening: say("desk.aloud_papers", { issued, returned, valid, invalid, base: sayBallot(`ballots.base.${sheet.base}`) }),
    list: sheet.lines.map((_, row) => capitalised(personal(sheet, result, row))),
    closing: (sheet.kind === "election" ? elected(council, sheet, result) : consequences(council, sheet, result)).map(capitalised),
  };
}

function personal(sheet: SheetShape, result: SheetResultShape, row: number): string {
  const [line, counted] = [sheet.lines[row], result.lines[row]];
  const marks = sheet.marks.filter((mark) => mark !== "not_chosen").map((mark) => say("desk.aloud_mark", {
    count: counted?.counts[mark] ?? 0, mark: uncapped(markWord(mark)), share: percent(counted?.percent[mark] ?? 0, 10_000, language.value),
  }));
  const post = sheet.parts?.find(({ id }) => id === line?.part)?.name;
  const who = [line?.name, post === undefined ? line?.posts : say("desk.aloud_stands_for", { post })];
  return `${who.filter(Boolean).join(", ")}: ${marks.join(", ")}`;
}

/** The rows with the most votes among those that missed the majority. */
function levelWithoutMajority(result: SheetResultShape, rows: readonly number[]): number[] {
  const short = rows.filter((row) => result.lines[row]?.outcome === "not_reached");
  const votes = (row: number): number => result.lines[row]?.counts.chosen ?? 0;
  const most = Math.max(...short.map(votes));
  return short.filter((row) => votes(row) === most);
}

function elected(council: string, sheet: SheetShape, result: SheetResultShape): string[] {
  return groupsOf(sheet).flatMap(({ post: part, rows }) => {
    const named = (outcome: string): (string | undefined)[] => rows.filter((row) => result.lines[row]?.outcome === outcome).map((row) => sheet.lines[row]?.name);
    const [chosen, tied, younger, post] = [named("elected"), named("tied"), named("younger"), part?.name ?? ""];
    const seats = (part?.seats ?? 0) - chosen.length;
    const level = seats > 0 && tied.length === 0 ? levelWithoutMajority(result, rows).map((row) => sheet.lines[row]?.name) : [];
    return [
      ...(chosen.length > 0 ? [say("desk.aloud_elected", { council, post, names: chosen.join(", ") })] : []),
      ...(younger.length > 0 ? [say("desk.aloud_younger", { names: younger.join(", ") })] : []),
      ...(tied.length > 0 ? [say("desk.aloud_tied", { names: tied.join(", ") })] : []),
      ...(level.length > seats ? [say("desk.aloud_level", { names: level.join(", ") })] : []),
      ...(seats > 0 ? [say("desk.aloud_vacant", { post, seats })] : []),
    ];
  });
}

const FOLLOWS = ["may_resign_else_confidence_vote", "may_resign_else_dismissal", "dismissal"] as const;

function consequences(council: string, sheet: SheetShape, result: SheetResultShape): string[] {
  const mark = sheet.kind === "confidence_rating" ? "low" : "no_confidence";
  const { base, total } = limitBase(result);
  const told = result.lines.flatMap(({ outcome = "none", counts }, row) => {
    if (outcome === "none") return [];
    const known = FOLLOWS.find((one) => one === outcome);
    const follows = known ? say(`desk.aloud_follows.${known}`, { council }) : uncapped(outcomeWord(outcome));
    return [say(base === "total" ? "desk.aloud_consequence" : "desk.aloud_consequence_returned", { name: sheet.lines[row]?.name ?? "", count: counts[mark] ?? 0, total, mark: uncapped(markWord(mark)), follows })];
  });
  return told.length > 0 ? told : [say("desk.aloud_no_consequence")];
}
