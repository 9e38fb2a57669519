/** What a person keeps for themselves; `office/sessions/documents/notes/shapes.py` is its twin. */

import type { Box } from "../../../../hub/client/documents/lines.ts";

export type Point = readonly [x: number, y: number];
export type Stroke = readonly Point[];

/** Where a note stands, and the words by which it is found again in another version. */
export interface Anchor {
  readonly page: number;
  readonly y: number;
  readonly quote?: string;
  readonly before?: string;
  readonly after?: string;
  /** As "khoản 2 Điều 3". */
  readonly clause?: string;
  /** The title of its article, which outlasts the number. */
  readonly heading?: string;
}

export interface Note extends Anchor {
  readonly kind: "highlight" | "ink" | "text" | "place" | "speech";
  readonly text?: string;
  readonly boxes?: readonly Box[];
  readonly strokes?: readonly Stroke[];
}

/** A speech has version and document 0. */
export interface Address {
  readonly id: string;
  readonly version: number;
  readonly document: number;
}

export interface Own extends Address {
  readonly note: Note;
  /** Names the last edit: its writer and step. */
  readonly stamp: string;
}

/** The whole new state of a note, null to delete it. */
export interface Edit extends Address {
  readonly writer: string;
  readonly step: number;
  readonly base: string;
  readonly note: Note | null;
}

/** The longest note still fits into one request. */
export const MOST = { notes: 2000, text: 4000, speech: 20_000, quote: 6000, line: 300, boxes: 300, strokes: 300, points: 1000, ink: 3000 } as const;

export const keyOf = ({ version, id }: Address): string => `${version}/${id}`;

/** On a page, unlike a reading place or a speech. */
export const isMark = ({ note }: Own): boolean => note.kind !== "place" && note.kind !== "speech";
