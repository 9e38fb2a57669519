/** The page or the two pages being read, as pictures or reflowed, with their marks. */

import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { boxOf, linesOf } from "../../../hub/client/documents/lines.ts";
import { useLoaded } from "../../../hub/client/documents/loading.ts";
import { PageView } from "../../../hub/client/documents/PageView.tsx";
import type { Version } from "../../../hub/client/documents/shelf.ts";
import { theme } from "../../../hub/client/theme.ts";
import { type Changes, changeMarks } from "./Changes.tsx";
import { abreast, isReflowed, pagesShown, textSize } from "./layout.ts";
import { soughtOn } from "./matching.ts";
import type { Mark } from "./plugin.ts";
import type { Reader } from "./reader.ts";
import { MarkBoxes, Reflowed } from "./reflow/Reflowed.tsx";
import { keepInStep } from "./scrolling.ts";
import { toolsOf } from "./tools.ts";

interface PagesProps { reader: Reader; version: Version; changes: Changes }

/** A tablet's rem, in pixels at the browser's ordinary size of text. */
const REM = 18;

/** A browser frames what takes the focus before the first touch. The frame waits here until the keyboard is used. */
function focusQuietly(frame: HTMLElement): void {
  frame.toggleAttribute("data-unasked", true);
  for (const type of ["keyup", "blur"]) frame.addEventListener(type, () => frame.removeAttribute("data-unasked"), { once: true });
  frame.focus();
}

export function Pages(props: PagesProps): JSX.Element {
  const { reader, version } = props;
  const frame = useRef<HTMLDivElement>(null);
  const sheets = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (frame.current && !reader.covered.peek()) focusQuietly(frame.current);
    return frame.current && sheets.current ? keepInStep(reader, frame.current, sheets.current) : undefined;
  }, []);
  const draws = reader.plugins.value.some((plugin) => plugin.takesTouch?.());
  const laid = isReflowed(reader) ? " reflowed" : abreast.value === 2 ? " two" : "";
  return (
    <div ref={frame} class={draws ? "rd-pages drawing" : "rd-pages"} tabIndex={0} role="region" aria-label={version.document.title}>
      <div ref={sheets} class={`rd-sheets${laid}`} style={{ "--text": `${Number(textSize.value) / REM}rem` }}>
        {pagesShown(reader).flatMap((number) => version.pages[number - 1] ?? []).map((page) => <Page key={page.number} {...props} page={page} />)}
      </div>
    </div>
  );
}

function Page({ reader, version, changes, page }: PagesProps & { page: Version["pages"][number] }): JSX.Element {
  const plugins = reader.plugins.value;
  const marks = [...changeMarks(changes, page.number), ...useToolMarks(reader, version.id, page.number), ...plugins.flatMap((plugin) => plugin.marks?.(page.number) ?? [])];
  if (isReflowed(reader)) return <Reflowed reader={reader} version={version} page={page} marks={marks} />;
  return (
    <PageView source={reader.source} version={version.id} page={page} night={theme.value === "dark"}>
      <MarkBoxes marks={marks} />
      {plugins.map((plugin) => plugin.overlay?.(version, page.number))}
    </PageView>
  );
}

/** Marks what was searched for, and the paragraph being read aloud. */
function useToolMarks(reader: Reader, version: number, page: number): Mark[] {
  const { search, aloud } = toolsOf(reader);
  const [query, heard] = [search.query.value, aloud.heard.value];
  const words = useLoaded(`${version}/${page}/${query !== ""}`, async () => (query === "" ? [] : reader.source.words(version, page))).value?.flat() ?? [];
  const hits = soughtOn(words, query).flatMap((run) => linesOf(words.slice(...run))).map((line) => ({ box: boxOf(line), class: "rd-hit" }));
  return heard?.page === page ? [...hits, { box: boxOf(heard.words), class: "rd-heard" }] : hits;
}
