/** What can be added to the reader from outside: `tablet.reader.plug({…})` in main.tsx. Each function may read signals. */

import type { ComponentChildren } from "preact";
import type { Box } from "../../../hub/client/documents/lines.ts";
import type { ShelvedDocument, Version } from "../../../hub/client/documents/shelf.ts";
import type { MenuAct } from "../../../hub/client/parts/Menu.tsx";

/** A page, and how far down on it the top of the screen stands (in `GRID` parts). */
export interface Spot {
  readonly page: number;
  readonly y: number;
}

/** A box on a page. Its class goes to the box on a picture, and to the words in it in reflowed text. */
export interface Mark {
  readonly box: Box;
  readonly class: string;
}

export interface Plugin {
  /** An entry of the list behind ⋯. Its panel's name goes into the reader's `panel`. */
  act?(): MenuAct | undefined;
  /** A line between the bar and the page. */
  strip?(): ComponentChildren;
  /** Lies on each page shown; see `PageView` for its coordinates. */
  overlay?(version: Version, page: number): ComponentChildren;
  /** What is marked on a page, in the original and in reflowed text. */
  marks?(page: number): readonly Mark[];
  /** What `overlay` has in a page's margin. In reflowed text each follows the paragraph at its height. */
  margin?(page: number): readonly { readonly y: number; readonly content: ComponentChildren }[];
  /** Stands beside or below the page while the reader's `panel` has its name. */
  readonly panel?: { readonly name: string; label(): string; draw(): ComponentChildren };
  /** Replaces the pages for as long as it returns something. */
  view?(): ComponentChildren;
  /** Said of a document in the lists. */
  remark?(document: ShelvedDocument): string | undefined;
  /** The person's own texts, which the search looks through too; `label` is as "Ghi chú của tôi". */
  searchable?(): readonly { readonly version: number; readonly page: number; readonly label: string; readonly text: string }[];
  /** Where a version opens when no page is asked for. */
  resume?(version: number): Spot | undefined;
  /** The page that gets a gold frame among the small pictures. */
  led?(version: number): number | undefined;
  /** True while one finger draws: it then neither turns nor moves the page. */
  takesTouch?(): boolean;
  /** Others turn the pages from now on: nothing may stay in the hand. */
  putAway?(): void;
  /** The desk edge's gold key, in the reader and outside it. A vote, the floor and a call go first. */
  edge?(): { readonly gold?: ComponentChildren; readonly small?: string; readonly bold?: string } | undefined;
}
