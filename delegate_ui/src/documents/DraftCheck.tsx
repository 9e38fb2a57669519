/** A draft checked against the library. It is fetched on request and never stored, because the library changes. */

import { computed, effect } from "@preact/signals";
import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { useLoaded } from "../../../hub/client/documents/loading.ts";
import { fetched } from "../../../hub/client/documents/shelf.ts";
import { say } from "../../../hub/client/documents/words.ts";
import type { Reader } from "./reader.ts";

const PANEL = "check";

type MarkedText = readonly (readonly [text: string, marked: boolean])[];

/** These come worded from office/decisions/library/draft_check/report.py. */
interface Entry {
  readonly title: string;
  readonly note: string;
  readonly act: string;
  readonly anchor: string;
  readonly quotes: readonly MarkedText[];
  readonly sides: readonly (readonly [label: string, text: MarkedText])[];
}

interface Report {
  readonly summary: string;
  readonly note: string;
  readonly groups: readonly { readonly name: string; readonly title: string; readonly entries: readonly Entry[] }[];
}

/** Where the list was left, for the way back from an act. */
let scrollTop = 0;

export function plugDraftCheck(reader: Reader): void {
  const { panel, version } = reader;
  const draft = computed(() => (version.value?.document.kind === "draft_resolution" ? version.value.id : undefined));
  const open = (): void => {
    panel.value = PANEL;
  };
  const close = (): void => {
    if (panel.peek() === PANEL) panel.value = undefined;
  };
  effect(() => {
    void draft.value;
    scrollTop = 0;
    close();
  });
  reader.onHand((did) => {
    if (did === "open" || did === "turn") close();
  });
  reader.plug({
    act: () =>
      draft.value === undefined
        ? undefined
        : { id: PANEL, icon: "page", label: say("reader.check"), group: say("reader.menu_versions"), onAct: open },
    view: () => panel.value === PANEL && draft.value && <DraftCheck reader={reader} version={draft.value} />,
    putAway: close,
  });
}

function DraftCheck({ reader, version }: { reader: Reader; version: number }): JSX.Element {
  const path = `/shelf/versions/${version}/check?door=seat&language=${document.documentElement.lang}`;
  const { value: report, failed } = useLoaded<Report>(`${path} ${reader.shelf.value?.onPaper ?? ""}`, async () =>
    (await fetched(path)).json(),
  );
  const list = useRef<HTMLElement>(null);
  useLayoutEffect(() => list.current?.scrollTo(0, scrollTop), [report]);
  if (!report)
    return (
      <main class="rd rd-empty">
        <p role="status">
          {say(!reader.online.value ? "reader.library_offline" : failed ? "reader.failed" : "reader.loading")}
        </p>
      </main>
    );
  return (
    <main
      ref={list}
      class="rd-check"
      tabIndex={0}
      onScroll={(event) => {
        scrollTop = event.currentTarget.scrollTop;
      }}
    >
      <h1>{report.summary}</h1>
      {report.groups.map(({ name, title, entries }) => (
        <details key={name} open>
          <summary>
            <h2>{title}</h2>
          </summary>
          {entries.map((entry) => (
            <CheckEntry reader={reader} entry={entry} />
          ))}
        </details>
      ))}
      <p>{report.note}</p>
    </main>
  );
}

function CheckEntry({ reader, entry }: { reader: Reader; entry: Entry }): JSX.Element {
  const { title, note, act, anchor, quotes, sides } = entry;
  return (
    <section>
      <h3>
        {act ? (
          <button
            type="button"
            onClick={() => {
              reader.act.value = { key: act, anchor };
            }}
          >
            {title}
          </button>
        ) : (
          title
        )}
      </h3>
      {note && <p>{note}</p>}
      {quotes.map((quote) => (
        <blockquote lang="vi">{marked(quote, "b")}</blockquote>
      ))}
      <div class="rd-sides">
        {sides.map(([label, text], index) => (
          <div>
            <h4>{label}</h4>
            <p lang="vi">{marked(text, index ? "ins" : "del")}</p>
          </div>
        ))}
      </div>
    </section>
  );
}

function marked(pieces: MarkedText, Mark: "b" | "ins" | "del"): (JSX.Element | string)[] {
  return pieces.map(([text, isMarked]) => (isMarked ? <Mark>{text}</Mark> : text));
}
