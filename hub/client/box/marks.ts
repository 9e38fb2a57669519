/** What a delegate pressed, in the manifest's columns; and whether the manifest asks what the screen shows. */

import { type Pressed, isSheet } from "../ballot.ts";
import type { SheetShape, VotePart } from "../protocol.ts";
import type { Column, Manifest, Row } from "./election.ts";
import { at } from "./group.ts";
import { type Bits, sumOf } from "./paper.ts";

export type Question = Pick<VotePart, "id" | "title" | "sheet">;

const UNMARKED = "-";
const isVoid = (column: Column): boolean => column.mark === "invalid" || column.mark === "blank";

/** A hub that exchanged the labels of two columns would turn each ballot into its opposite. */
export function asks(manifest: Manifest, { id, title, sheet }: Question): boolean {
  const shown = sheet
    ? sheet.lines.flatMap(({ name }, line) => sheet.marks.filter((mark) => mark !== "not_chosen").map((mark) => ({ mark, name, line })))
    : ["for", "against", "abstain"].map((mark) => ({ mark }));
  const labels = (columns: readonly Column[]): string => columns.map((one) => JSON.stringify([one.line, one.name, one.mark])).sort().join();
  return manifest.vote === id && manifest.title === title && labels(manifest.columns.filter((one) => !isVoid(one))) === labels(shown);
}

export function bitsOf(manifest: Manifest, { sheet }: Question, pressed: Pressed): Bits {
  if (sheet && isSheet(pressed)) return sheetBits(manifest, sheet, pressed.slice("sheet:".length));
  return only(manifest, pressed);
}

const only = (manifest: Manifest, mark: string): Bits => manifest.columns.map((column) => Number(column.mark === mark));

/** Nobody can read the ballot to judge it, so the tablet judges it as the hub judges a sealed one. */
function sheetBits(manifest: Manifest, sheet: SheetShape, letters: string): Bits {
  const { columns, rows } = manifest;
  const struck = sheet.kind === "election" && sheet.style === "strike";
  const markAt = (line: number): string | undefined =>
    letters[line] === UNMARKED && struck ? "chosen" : sheet.marks[sheet.letters.indexOf(letters.charAt(line))];
  const linesOf = (row: Row): number[] => row.columns.flatMap((column) => at(columns, column).line ?? []);
  const bits = columns.map(({ line, mark }) => Number(line !== undefined && markAt(line) === mark));
  const sections = rows.filter((row) => linesOf(row).length > 0);
  const wrong = sections.filter((row) => !row.allowed.includes(sumOf(row, bits)) || !linesOf(row).some(markAt));
  const apart = columns.some(({ mark }) => mark === "blank");
  if (wrong.length >= (apart ? sections.length : 1)) return only(manifest, "invalid");
  for (const column of wrong.flatMap((row) => row.columns)) bits[column] = Number(at(columns, column).mark === "blank");
  return bits;
}
