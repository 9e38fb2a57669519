/** Documents as rows: those of one item, or all of the session by item. Needs no live socket. */

import type { ComponentChildren, JSX } from "preact";
import { nameOf, subjectOf } from "../../../hub/client/documents/names.ts";
import type { ShelvedDocument } from "../../../hub/client/documents/shelf.ts";
import { say } from "../../../hub/client/documents/words.ts";
import { Icon } from "../../../hub/client/parts/Icon.tsx";
import { dotted, itemName, newest, openNewest } from "./naming.ts";
import type { Reader } from "./reader.ts";

interface ShelfListProps {
  reader: Reader;
  item?: string;
  /** Cuts an item's list short. */
  most?: number | undefined;
  /** Draws what stands above each item's documents in the session's list. */
  above?: ((item: string) => ComponentChildren) | undefined;
}

export function ShelfList({ reader, item, most, above }: ShelfListProps): JSX.Element | null {
  const shelf = reader.shelf.value;
  if (shelf === undefined) return null;
  if (item === undefined) return <Session reader={reader} above={above} />;
  if (shelf.onPaper.includes(item)) return <p class="rd-paper"><Icon name="lock" />{say("reader.on_paper")}</p>;
  const documents = shelf.documents.filter((document) => document.item === item).slice(0, most);
  return documents.length > 0 ? <Rows reader={reader} documents={documents} /> : null;
}

/** What belongs to no item of the agenda comes first. */
function Session({ reader, above }: ShelfListProps): JSX.Element {
  const { documents = [], onPaper = [] } = reader.shelf.value ?? {};
  const items = reader.items.value;
  const general = documents.filter(({ item }) => !items.some(({ id }) => id === item));
  return (
    <>
      {general.length > 0 && <section><h3 class="rd-item">{say("reader.general")}</h3><Rows reader={reader} documents={general} /></section>}
      {items.filter(({ id }) => onPaper.includes(id) || documents.some(({ item }) => item === id)).map(({ id, title }) => (
        <section key={id} data-item={id}><h3 class="rd-item"><span>{dotted(itemName(reader, id), title)}</span></h3>{above?.(id)}<ShelfList reader={reader} item={id} /></section>
      ))}
    </>
  );
}

function Rows({ reader, documents }: { reader: Reader; documents: readonly ShelvedDocument[] }): JSX.Element {
  return <ul class="rd-rows">{documents.map((document) => <li key={document.id}><Row reader={reader} document={document} /></li>)}</ul>;
}

function Row({ reader, document }: { reader: Reader; document: ShelvedDocument }): JSX.Element {
  const { number, pages, opened, changes } = newest(document);
  const subject = subjectOf(document, reader.items.value.find(({ id }) => id === document.item)?.title);
  const remarks = dotted(...reader.plugins.value.map((plugin) => plugin.remark?.(document)));
  return (
    <button type="button" onClick={() => openNewest(reader, document)}>
      <Icon name="page" />
      <span class="rd-what">
        <b>{nameOf(document, number)}</b>
        {subject && <span>{subject}</span>}
        <small>
          {dotted(!opened && say("reader.unopened"), remarks || document.body)}{" "}
          {changes && changes.count > 0 && <b class="tag">{say("reader.changes", { count: changes.count, number: changes.against })}</b>}
        </small>
      </span>
      <small>{say("reader.pages", { count: pages })}</small>
    </button>
  );
}
