/** All parts of an item's brief. Needs no live socket. */

import { signal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useLayoutEffect } from "preact/hooks";
import type { Part } from "../../../../hub/client/documents/brief.ts";
import { say } from "../../../../hub/client/documents/words.ts";
import { Icon } from "../../../../hub/client/parts/Icon.tsx";
import type { Reader } from "../reader.ts";
import { BriefLine } from "./BriefLine.tsx";
import type { BriefState } from "./briefs.ts";

/** The reader takes the brief's place on the screen, so these two outlive it. */
const unfolded = signal<ReadonlySet<string>>(new Set());
let leftAt: string | undefined;

/** Keeps an item's brief current for as long as it is drawn. */
export function useBrief({ briefs }: Reader, item: string, spreadMs = 0): BriefState {
  useLayoutEffect(() => briefs.watch(item, spreadMs), [briefs, item, spreadMs]);
  return briefs.of(item);
}

/** Back from a paper, puts the focus on the line that opened it. Call it above whatever else takes the focus. */
export function useReturnToLine(): void {
  useEffect(() => {
    if (leftAt !== undefined) document.querySelector<HTMLElement>(`.br [data-line="${CSS.escape(leftAt)}"]`)?.focus();
    leftAt = undefined;
  }, []);
}

/** Says why the list of papers stands in a brief's place, unless there simply is no brief. */
export function BriefStatus({ state: { is } }: { state: BriefState }): JSX.Element {
  return (
    <div role="status">{(is === "failed" || is === "preparing") && <p class="l k">{say(`reader.brief_${is}`)}</p>}</div>
  );
}

export function BriefParts({ reader, item }: { reader: Reader; item: string }): JSX.Element {
  const { parts, partial = false } = reader.briefs.of(item);
  return (
    <div class="br">
      {partial && <p class="l k">{say("reader.brief_partial")}</p>}
      {parts.map((part) => {
        const id = `${item}/${part.name}/${part.version}`;
        return <BriefPart key={id} id={id} reader={reader} part={part} />;
      })}
      <p class="l k ruled">{say("reader.brief_about")}</p>
    </div>
  );
}

function BriefPart({ id, reader, part }: { id: string; reader: Reader; part: Part }): JSX.Element {
  const isUnfolded = unfolded.value.has(id);
  const folded = part.lines.length - part.shown;
  const toggle = (): void => {
    const others = [...unfolded.value].filter((one) => one !== id);
    unfolded.value = new Set(isUnfolded ? others : [...others, id]);
  };
  const openSource = (): void => {
    leftAt = id;
    reader.open(part.version);
  };
  return (
    <section class="br-part" data-part={part.name}>
      <div class="br-head">
        <h2>{part.title}</h2>
        {part.version !== 0 && (
          <button type="button" class="br-source" data-line={id} onClick={openSource}>
            {part.source}
          </button>
        )}
        {part.notes.map((note) => (
          <p key={note}>{note}</p>
        ))}
      </div>
      <div>
        <ul>
          {part.lines.slice(0, isUnfolded ? undefined : part.shown).map((line) => (
            <li key={line.key}>
              <BriefLine
                reader={reader}
                line={line}
                onOpen={() => {
                  leftAt = line.key;
                }}
              />
            </li>
          ))}
        </ul>
        {folded > 0 && (
          <button type="button" class="br-fold" aria-expanded={isUnfolded} onClick={toggle}>
            {isUnfolded ? say("reader.brief_fold") : say("reader.brief_unfold", { count: folded })}
            <Icon name="down" />
          </button>
        )}
      </div>
    </section>
  );
}
