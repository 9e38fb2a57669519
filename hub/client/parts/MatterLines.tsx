/** What a vote is about, line by line below its title. */

import type { JSX } from "preact";
import type { MatterLine } from "../matter.ts";

export function MatterLines({ lines, class: look }: { lines: readonly MatterLine[]; class: string }): JSX.Element | null {
  if (lines.length === 0) return null;
  return <ol class={look}>{lines.map(({ lead, text }, at) => <li key={at}>{lead !== "" && <b>{lead}: </b>}{text}</li>)}</ol>;
}
