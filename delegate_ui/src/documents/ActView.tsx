/** An act of the library, opened at an article. It is never stored on the device, because its status changes. */

import type { JSX } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { useLoaded } from "../../../hub/client/documents/loading.ts";
import { fetched } from "../../../hub/client/documents/shelf.ts";
import { say } from "../../../hub/client/documents/words.ts";
import { Key } from "../../../hub/client/parts/Key.tsx";
import type { ActPlace, Reader } from "./reader.ts";
import { Grounds } from "./Grounds.tsx";
import { Lead } from "./heading.tsx";
import type { ReaderViewProps } from "./ReaderView.tsx";
import { leave } from "./tools.ts";

const WHOLE_ACT = "0";

interface Section {
  readonly anchor: string;
  readonly article: string;
  /** Empty while the whole act is in force. */
  readonly status: string;
  readonly grounds: string;
  readonly paragraphs: readonly string[];
}

interface Act {
  readonly name: string;
  readonly title: string;
  readonly issuer: string;
  readonly status: string;
  /** The acts that amend, suspend or end it. */
  readonly changes: readonly { readonly key: string; readonly label: string }[];
  readonly sections: readonly Section[];
}

export function ActView({ reader, place, header, children }: ReaderViewProps & { place: ActPlace }): JSX.Element {
  return (
    <>
      {header(<Lead back={say("reader.back")} onBack={() => leave(reader)} title={say("reader.library")} />)}
      {children}
      <main class="rd">
        <h1 class="vh">{say("reader.library")}</h1>
        <ActText reader={reader} place={place} />
      </main>
    </>
  );
}

/** A preview fetches only its own section: a law may have a megabyte of text. */
export function ActText({
  reader,
  place,
  preview,
}: {
  reader: Reader;
  place: ActPlace;
  preview?: boolean;
}): JSX.Element {
  const path = `/shelf/acts/${place.key}?door=seat&language=${document.documentElement.lang}${preview ? `&section=${place.anchor}` : ""}`;
  // An item that becomes a state secret takes its resolution off the screen.
  const { value: act, failed } = useLoaded<Act>(`${path} ${reader.shelf.value?.onPaper ?? ""}`, async () =>
    (await fetched(path)).json(),
  );
  const body = useRef<HTMLElement>(null);
  // Grounds stand below the badge that opened them: that of a section, or else the act's.
  const [opened, setOpened] = useState<{ place: ActPlace; at: string | undefined; anchor: string }>();
  const open = opened?.place === place ? opened : { at: place.grounds, anchor: "" };
  const badge = (status: string, at: string, anchor: string): JSX.Element => {
    const isOpen = open.at !== undefined && open.anchor === anchor;
    return (
      <button
        type="button"
        class="rd-force"
        aria-expanded={isOpen}
        onClick={() => setOpened({ place, at: isOpen ? undefined : at, anchor })}
      >
        <b class="tag rd-status">{status}</b>
      </button>
    );
  };
  const grounds = (anchor: string): JSX.Element | false =>
    open.at !== undefined && open.anchor === anchor && <Grounds reader={reader} act={place.key} at={open.at} />;
  useLayoutEffect(() => {
    if (!preview) body.current?.querySelector("[aria-current]")?.scrollIntoView();
    body.current?.querySelector("mark")?.scrollIntoView({ block: "nearest" });
    if (!preview) body.current?.focus();
  }, [act, place]);
  if (!act)
    return (
      <div class="rd rd-empty">
        <p role="status">
          {say(!reader.online.value ? "reader.library_offline" : failed ? "reader.act_failed" : "reader.loading")}
        </p>
      </div>
    );
  const current = act.sections.find(({ anchor, article }) =>
    place.anchor ? anchor === place.anchor : article === place.article,
  );
  const quoted = current?.paragraphs.findIndex((text) => place.paragraph && text.startsWith(place.paragraph));
  return (
    <div class="rd-middle">
      <p class="rd-strip">
        <span>
          <b>{act.name}</b>
        </span>
        {badge(act.status, WHOLE_ACT, "")}
      </p>
      <article ref={body} class="rd-act" tabIndex={0} aria-label={act.name}>
        <h2 lang="vi">{act.title}</h2>
        <div>{act.issuer}</div>
        {grounds("")}
        {act.changes.length > 0 && (
          <div>
            {act.changes.map(({ key, label }) => (
              <Key
                onPress={() => {
                  reader.act.value = { key };
                }}
              >
                {label}
              </Key>
            ))}
          </div>
        )}
        {act.sections.length === 0 && <p>{say("reader.no_act_text")}</p>}
        {act.sections.map((section) => (
          <section key={section.anchor} aria-current={section === current || undefined}>
            {section.status && badge(section.status, section.grounds, section.anchor)}
            {grounds(section.anchor)}
            {section.paragraphs.map((text, index) => (
              <Paragraph text={text} quoted={section === current && index === quoted} />
            ))}
          </section>
        ))}
      </article>
    </div>
  );
}

/** A table's row begins with a bar. */
function Paragraph({ text, quoted }: { text: string; quoted: boolean }): JSX.Element {
  const isRow = text.startsWith("|");
  const parts = isRow ? text.replace(/^\||\|$/gu, "").split("|") : [text];
  return (
    <p lang="vi" class={isRow ? "rd-cells" : undefined}>
      {parts.map((part) => (quoted ? <mark>{part}</mark> : <span>{part}</span>))}
    </p>
  );
}
