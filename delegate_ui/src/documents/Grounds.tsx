/** The sentences on which an act's status rests. Each opens its act at its place. */

import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { useLoaded } from "../../../hub/client/documents/loading.ts";
import { fetched } from "../../../hub/client/documents/shelf.ts";
import { say } from "../../../hub/client/documents/words.ts";
import { Key } from "../../../hub/client/parts/Key.tsx";
import type { Reader } from "./reader.ts";

const PARAGRAPH_START = 60;

interface Quote {
  readonly text: string;
  readonly label: string;
  readonly key: string;
  readonly anchor: string;
}

interface Answer {
  readonly title: string;
  readonly status: string;
  readonly reasons: readonly {
    readonly title: string;
    readonly quotes: readonly Quote[];
    readonly notes: readonly string[];
  }[];
}

/** `at` names the act or a provision of it, as the hub gave it with the status. */
export function Grounds({ reader, act, at }: { reader: Reader; act: string; at: string }): JSX.Element {
  const path = `/shelf/acts/${act}?door=seat&language=${document.documentElement.lang}&grounds=${encodeURIComponent(at)}`;
  const { value, failed } = useLoaded<Answer>(`${path} ${reader.shelf.value?.onPaper ?? ""}`, async () =>
    (await fetched(path)).json(),
  );
  const panel = useRef<HTMLDivElement>(null);
  useEffect(() => {
    panel.current?.scrollIntoView({ block: "nearest" });
    panel.current?.focus();
  }, [value]);
  if (!value) return <p role="status">{say(failed ? "reader.act_failed" : "reader.loading")}</p>;
  return (
    <div ref={panel} class="rd-grounds" role="group" aria-label={value.title} tabIndex={-1}>
      <h3>{value.title}</h3>
      <p>{value.status}</p>
      {value.reasons.map(({ title, quotes, notes }) => (
        <div>
          <b>{title}</b>
          {quotes.map(({ text, label, key, anchor }) => (
            <>
              <blockquote lang="vi">{text}</blockquote>
              <Key
                onPress={() => {
                  reader.act.value = { key, anchor, paragraph: text.slice(0, PARAGRAPH_START).replace(/\n.*/su, "") };
                }}
              >
                {label}
              </Key>
            </>
          ))}
          {notes.map((note) => (
            <p>{note}</p>
          ))}
        </div>
      ))}
    </div>
  );
}
