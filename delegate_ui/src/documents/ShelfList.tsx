/** Documents as rows: those of one item, or all of the session. Needs no live socket. */

import type { JSX } from "preact";
import { say } from "../../../hub/client/documents/words.ts";
import { Icon } from "../../../hub/client/parts/Icon.tsx";
import type { Reader } from "./reader.ts";

export function ShelfList({ reader, item }: { reader: Reader; item?: string }): JSX.Element {
  const documents = reader.shelf.value?.documents.filter((document) => item === undefined || document.item === item) ?? [];
  return (
    <ul class="rd-rows">
      {documents.map((document) => (
        <li key={document.id}>
          <button type="button" onClick={() => reader.open(document.versions.at(-1)?.id ?? 0)}>
            <Icon name="page" />
            <span>{document.title}<small>{reader.plugins.value.map((plugin) => plugin.remark?.(document)).filter(Boolean).join(" · ")}</small></span>
            <span>{say("reader.pages", { count: document.versions.at(-1)?.pages ?? 0 })}</span>
          </button>
        </li>
      ))}
    </ul>
  );
}
