/** What is voted on, whole: what the wall can't hold at once is turned like pages, on all walls alike. */

import type { JSX } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { type Known, type MatterLine, matterOf, shortened } from "../matter.ts";
import { MatterLines } from "../parts/MatterLines.tsx";
import type { VotePart } from "../protocol.ts";
import { sayBallot } from "../sheet-words.ts";
import { unbroken } from "./unbroken.ts";
import type { SceneProps } from "./Wall.tsx";
import { say } from "./words.ts";

const PAGE_US = 8_000_000;
/** In letters: a longer title leaves no room for amendments below it. */
const LONGEST_TITLE = 240;
const ONE_LINE = 50;

/** Above amendments a very long title is shortened to one line, and is given whole on the first page. */
export function wallMatter(known: Known, vote: VotePart): { kind: string | undefined; title: string; lines: readonly MatterLine[] } {
  const { kind, lines } = matterOf(known, vote);
  if (!vote.amendments?.length || vote.title.length <= LONGEST_TITLE) return { kind, lines, title: vote.title };
  return { kind, lines: [{ lead: "", text: vote.title }, ...lines], title: shortened(vote.title, ONE_LINE) };
}

/** The browser breaks the lines into columns as wide as the wall; each is a page, counted from `since` (µs). */
export function Matter({ lines, since, now }: { lines: readonly MatterLine[]; since: number } & Pick<SceneProps, "now">): JSX.Element {
  const frame = useRef<HTMLDivElement>(null);
  const [pages, setPages] = useState(1);
  const page = Math.floor(Math.max(0, now.value - since) / PAGE_US) % pages;
  useLayoutEffect(() => {
    const box = frame.current;
    if (!box?.clientWidth) return;
    setPages(Math.round(box.scrollWidth / box.clientWidth));
    box.scrollLeft = page * box.clientWidth;
  });
  return (
    <div class="w-matter">
      <div class="w-leaves" ref={frame}>
        <MatterLines class="w-drafts" lines={lines.map(({ lead, text }) => ({ lead: unbroken(lead), text: unbroken(text) }))} />
      </div>
      <span class="w-page">{pages > 1 && sayBallot("ballots.page", { page: page + 1, pages })}</span>
    </div>
  );
}

/** A result's title, after what kind of vote it was. */
export function Question({ vote, kind }: { vote: VotePart; kind: string | undefined }): JSX.Element {
  const head = [vote.private && say("hall.private"), kind].filter(Boolean).join(" · ");
  // "… đã thông qua:" before the title would read as the draft's own result.
  const separator = vote.amendments?.length ? " · " : ": ";
  return <h1 class="w-question">{head !== "" && <b>{head}{separator}</b>}{unbroken(vote.title)}</h1>;
}
