/** From a vote that people count to its record, and to the office's page, which takes figures too. */

import type { JSX } from "preact";
import { Icon } from "../../hub/client/parts/Icon.tsx";
import { waitsForFigures } from "./committee.ts";
import { countsPage } from "./counter.ts";
import type { Facts } from "./facts.ts";
import { say } from "./words.ts";

export function CountingLink({ f }: { f: Facts }): JSX.Element | null {
  const { vote } = f;
  if (vote === undefined || !waitsForFigures(f, vote)) return null;
  const place = vote.sheet === undefined ? "" : `/${vote.id}/sheets`;
  return <a class="key" href={`${countsPage()}${place}`}>{say("desk.to_counting_page")}</a>;
}

export function RecordLink({ f }: { f: Facts }): JSX.Element | null {
  if (f.vote?.form !== "paper" || !f.may("EnterFigures")) return null;
  return <a class="key" href={`${countsPage()}/${f.vote.id}/record`} target="_blank" rel="noopener"><Icon name="page" />{say("desk.count_print")}</a>;
}
