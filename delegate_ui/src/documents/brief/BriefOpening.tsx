/** How a brief begins, beside the debate: its draft, the first lines that fit whole, and the way to the rest. */

import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { Part } from "../../../../hub/client/documents/brief.ts";
import { nameOf } from "../../../../hub/client/documents/names.ts";
import type { ShelvedDocument } from "../../../../hub/client/documents/shelf.ts";
import { say } from "../../../../hub/client/documents/words.ts";
import { Icon } from "../../../../hub/client/parts/Icon.tsx";
import { dotted, newest, openNewest } from "../naming.ts";
import type { Reader } from "../reader.ts";
import { documentOf } from "../shelving.ts";
import { BriefLine } from "./BriefLine.tsx";

const MOST_LINES = 3;

/** Hides lines from the last one up, until `opening` ends inside its unscrolled panel, or from afar its column. */
function fitLines(opening: HTMLElement, panel: Element): void {
  const column = panel.closest(".af-side");
  const scrolled = panel.scrollTop + (column?.scrollTop ?? 0);
  const lines = [...opening.querySelectorAll<HTMLElement>(".br-first > li")];
  for (const line of lines) line.hidden = false;
  const limit = (column ?? panel).getBoundingClientRect().bottom;
  while (lines.length > 0 && opening.getBoundingClientRect().bottom + scrolled > limit)
    lines.pop()?.setAttribute("hidden", "");
}

/** Fits the lines again whenever the panel, or what stands above them in it, changes. Returns what ends it. */
function keepFitting(opening: HTMLElement, panel: Element): () => void {
  let frame = 0;
  // In the next frame, because fitting may resize what is observed.
  const sizes = new ResizeObserver(() => {
    cancelAnimationFrame(frame);
    frame = requestAnimationFrame(() => {
      fitLines(opening, panel);
    });
  });
  const observe = (): void => {
    fitLines(opening, panel);
    sizes.disconnect();
    for (const element of [panel.closest(".af-side") ?? panel, ...panel.children]) sizes.observe(element);
  };
  const contents = new MutationObserver(observe);
  contents.observe(panel, { childList: true });
  observe();
  return () => {
    cancelAnimationFrame(frame);
    sizes.disconnect();
    contents.disconnect();
  };
}

/** Counts the first part's lines, so that nobody takes those in sight for all. */
function whatFollows([first, ...others]: readonly Part[]): string {
  const count = first?.lines.length ?? 0;
  const titles = others.map(({ title }) => title.charAt(0).toLowerCase() + title.slice(1));
  const all = count > 1 ? [say("reader.brief_lines", { count })] : [];
  return [...all, ...new Set(titles)].join(", ") || say("reader.brief_all");
}

interface PaperProps {
  reader: Reader;
  document: ShelvedDocument;
  title?: string;
}

function Paper({ reader, document, title }: PaperProps): JSX.Element {
  const { number, opened } = newest(document);
  const remarks = reader.plugins.value.map((plugin) => plugin.remark?.(document));
  return (
    <li>
      <button
        type="button"
        onClick={() => {
          openNewest(reader, document);
        }}
      >
        <span class="br-paper">
          {title !== undefined && <b>{title} </b>}
          <u>{nameOf(document, number)}</u> <small>{dotted(!opened && say("reader.unopened"), ...remarks)}</small>
        </span>
      </button>
    </li>
  );
}

interface BriefOpeningProps {
  reader: Reader;
  item: string;
  /** Empty while the brief is on its way: then only the draft is offered. */
  parts: readonly Part[];
  onMore: () => void;
}

export function BriefOpening({ reader, item, parts, onMore }: BriefOpeningProps): JSX.Element | null {
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const panel = box.current?.closest(".pn");
    return box.current && panel ? keepFitting(box.current, panel) : undefined;
  });
  const [first] = parts;
  const shelf = reader.shelf.value;
  const quoted = documentOf(shelf, first?.version);
  const draft = shelf?.documents.find((one) => one.item === item && one.kind === "draft_resolution");
  if (first === undefined && draft === undefined) return null;
  return (
    <div class="br-opening" ref={box}>
      <ul class="rd-rows">
        {draft && quoted?.kind !== draft.kind && <Paper reader={reader} document={draft} />}
        {first && quoted && <Paper reader={reader} document={quoted} title={first.title} />}
      </ul>
      {first && (
        <>
          {!quoted && <h2 class="l">{first.title}</h2>}
          <ul class="br-first">
            {first.lines.slice(0, MOST_LINES).map((line) => (
              <li key={line.key}>
                <BriefLine reader={reader} line={line} />
              </li>
            ))}
          </ul>
          <button type="button" class="br-more" onClick={onMore}>
            {say("reader.brief_more", { what: whatFollows(parts) })}
            <Icon name="next" />
          </button>
        </>
      )}
    </div>
  );
}
