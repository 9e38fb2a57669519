/** The documents' places on the tablet: under an item, and as a page of their own. */

import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { say } from "../../../hub/client/documents/words.ts";
import { Icon } from "../../../hub/client/parts/Icon.tsx";
import { Key } from "../../../hub/client/parts/Key.tsx";
import { Panel } from "../Panel.tsx";
import type { Tablet } from "../tablet.ts";
import { SessionCount } from "./offline/Status.tsx";
import { ShelfList } from "./ShelfList.tsx";
import { hasDocuments, isReading, toSearch, toShelf } from "./showing.ts";

const count = ({ reader }: Tablet): number => reader.shelf.value?.documents.length ?? 0;

function SearchKey({ tablet }: { tablet: Tablet }): JSX.Element {
  return <Key look="plain" icon="search" class="rd-seek" onPress={() => toSearch(tablet)}>{say("reader.search_documents")}</Key>;
}

/** Beside the meeting a long dossier must not push the speakers out of sight. */
const BESIDE_MEETING = 4;

/** Nothing in a session without documents. */
export function ItemDocuments({ tablet, item }: { tablet: Tablet; item?: string | undefined }): JSX.Element {
  const own = tablet.reader.shelf.value?.documents.filter((document) => document.item === item).length ?? 0;
  const most = tablet.view.value.is === "now" && own > BESIDE_MEETING ? BESIDE_MEETING : undefined;
  const all = (): void => { tablet.view.value = { is: "item", id: item ?? "" }; };
  return (
    <>
      {item !== undefined && <ShelfList reader={tablet.reader} item={item} most={most} />}
      {most && <Key look="plain" icon="next" iconLast class="rd-more" onPress={all}>{say("reader.more_of_item", { count: own })}</Key>}
      {hasDocuments(tablet) && (
        <div class="rd-all">
          <SessionCount reader={tablet.reader} brief />
          <Key look="plain" onPress={() => toShelf(tablet)}>{say("reader.see_all", { count: count(tablet) })}</Key>
        </div>
      )}
    </>
  );
}

export function PageKept({ tablet }: { tablet: Tablet }): JSX.Element | null {
  return isReading(tablet) ? <p class="rd-kept"><Icon name="page" />{say("reader.kept")}</p> : null;
}

let lastTouched: string | undefined;

/** Opens at the item last read, else at the one under way. */
export function DocumentsView({ tablet }: { tablet: Tablet }): JSX.Element {
  const list = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const item = lastTouched ?? tablet.live.parts.agenda.value?.under_way ?? "";
    const section = list.current?.querySelector<HTMLElement>(`[data-item="${CSS.escape(item)}"]`);
    if (list.current && section) list.current.scrollTop = section.offsetTop;
    lastTouched = undefined;
  }, []);
  const remember = ({ target }: Event): void => { lastTouched = (target as Element).closest<HTMLElement>("section")?.dataset.item ?? ""; };
  return (
    <Panel tablet={tablet} title={say("reader.documents")} fixed>
      <div class="rd-all"><SessionCount reader={tablet.reader} /><SearchKey tablet={tablet} /></div>
      <div ref={list} class="rows" tabIndex={0} aria-labelledby="view" onClick={remember}><ShelfList reader={tablet.reader} /></div>
    </Panel>
  );
}
