/** What the wall can't hold at once is turned like pages, on all walls alike. */

import type { ComponentChildren, JSX } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { sayBallot } from "../sheet-words.ts";
import type { SceneProps } from "./Wall.tsx";

const SHORTEST_PAGE_US = 8_000_000;
/** 25 letters a second. */
const LETTER_US = 40_000;

interface PagesProps extends Pick<SceneProps, "now"> {
  class: string;
  /** When the first page was shown (µs). */
  since: number;
  /** A vote's length: pages turn faster, so that the last one comes before it closes. */
  seconds?: number;
  children: ComponentChildren;
}

/** At the step that a scene's style names (pages.css), the browser breaks the content into columns; each is a page. */
export function Pages({ class: look, since, seconds, now, children }: PagesProps): JSX.Element {
  const leaves = useRef<HTMLDivElement>(null);
  const [pages, setPages] = useState(1);
  const [letters, setLetters] = useState(0);
  const toRead = Math.min(letters * LETTER_US, seconds ? seconds * 1_000_000 : Infinity);
  const page = Math.floor(Math.max(0, now.value - since) / Math.max(SHORTEST_PAGE_US, toRead / pages)) % pages;
  useLayoutEffect(() => {
    const box = leaves.current;
    setPages(box?.clientWidth ? Math.round(box.scrollWidth / box.clientWidth) : 1);
    setLetters(box?.textContent?.length ?? 0);
  });
  return (
    <div class={`w-pages ${look}`}>
      <div class="w-window">
        <div class="w-leaves" ref={leaves} style={{ left: `${-100 * page}%` }}>
          {children}
        </div>
      </div>
      {pages > 1 && <span class="w-page">{sayBallot("ballots.page", { page: page + 1, pages })}</span>}
    </div>
  );
}
