/** An item's brief as /shelf/brief gives it. `office/home/item_briefs/shapes.py` is its twin. */

/** A stretch of a text, and its mark. */
export type Piece = readonly [text: string, mark: "" | "strong" | "removed" | "added"];

export type PartName = "decisions" | "warnings" | "changes" | "appraisal" | "shortcomings" | "promises" | "petitions";

/** A quotation or a record. Labels are translated; `lead` and a quotation are the source's. */
export interface Line {
  readonly key: string;
  readonly pieces: readonly Piece[];
  readonly quoted: boolean;
  readonly label: string;
  /** The headings and lead-ins above it that the line before does not share. */
  readonly lead: readonly string[];
  readonly where: string;
  /** The words come from OCR. */
  readonly scanned: boolean;
  /** The version that it opens at `page` and `y`, or 0. */
  readonly version: number;
  readonly page: number;
  readonly y: number;
  /** Else the page of My work that it opens, if there is one. */
  readonly path: string;
  readonly aside_label: string;
  /** The drafter's answer, or the state of a promise or petition. */
  readonly aside: string;
  readonly is_point: boolean;
  readonly unanswered: boolean;
  readonly hidden: boolean;
}

export interface Part {
  readonly name: PartName;
  readonly title: string;
  readonly notes: readonly string[];
  readonly lines: readonly Line[];
  /** How many lines stand unfolded. */
  readonly shown: number;
  readonly total: number;
  /** The version that it rests on, or 0, and that document's name. */
  readonly version: number;
  readonly source: string;
}

export interface Brief {
  readonly item: string;
  readonly parts: readonly Part[];
  /** The worker has not read all papers yet, so ask again. */
  readonly preparing: boolean;
  /** Only on the device's copy. A partial one lacks the parts that may not be kept. */
  readonly copy?: "whole" | "partial";
}
