/** The documents' places on the tablet: under an item, and as a page of their own. */

import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { say } from "../../../hub/client/documents/words.ts";
import { Icon } from "../../../hub/client/parts/Icon.tsx";
import { Key } from "../../../hub/client/parts/Key.tsx";
import { Panel } from "../Panel.tsx";
import type { Tablet } from "../tablet.ts";
import { BriefOpening } from "./brief/BriefOpening.tsx";
import { BriefStatus, useBrief } from "./brief/BriefParts.tsx";
import { SessionCount } from "./offline/Status.tsx";
import { ShelfList } from "./ShelfList.tsx";
import { hasDocuments, isReading, toSearch, toShelf } from "./showing.ts";

const count = ({ reader }: Tablet): number => reader.shelf.value?.documents.length ?? 0;

function SearchKey({ tablet }: { tablet: Tablet }): JSX.Element {
  return <Key look="plain" icon="search" class="rd-seek" onPress={() => toSearch(tablet)}>{say("reader.search_documents")}</Key>;
}

/** Beside the meeting a long dossier must not push the speakers out of sight. */
const BESIDE_MEETING = 4;
/** All tablets hear of a new item at the same moment. */
const SPREAD_MS = 1000;

function documentsOf({ reader }: Tablet, item: string): number {
  return reader.shelf.value?.documents.filter((document) => document.item === item).length ?? 0;
}

/** Beside the debate: how the item's brief begins, or else its first papers. */
export function ItemOpening({ tablet, item }: { tablet: Tablet; item: string }): JSX.Element {
  const { reader } = tablet;
  const state = useBrief(reader, item, SPREAD_MS);
  const open = (): void => { tablet.view.value = { is: "item", id: item }; };
  if (state.is === "shown" || state.is === "loading") return <BriefOpening reader={reader} item={item} parts={state.parts} onMore={open} />;
  const own = documentsOf(tablet, item);
  return (
    <>
      <ShelfList reader={reader} item={item} most={BESIDE_MEETING} />
      {own > BESIDE_MEETING && <Key look="plain" icon="next" iconLast class="rd-more" onPress={open}>{say("reader.more_of_item", { count: own })}</Key>}
      {own > 0 && <BriefStatus state={state} />}
    </>
  );
}

/** An item's papers, where it has no brief to show. */
export function ItemPapers({ tablet, item }: { tablet: Tablet; item: string }): JSX.Element | null {
  const state = tablet.reader.briefs.of(item);
  if (state.is === "loading") return documentsOf(tablet, item) > 0 ? <p class="l k">{say("reader.loading")}</p> : null;
  return <><BriefStatus state={state} /><ShelfList reader={tablet.reader} item={item} /><SessionDocuments tablet={tablet} /></>;
}

export function ItemPapersKey({ tablet, item }: { tablet: Tablet; item: string }): JSX.Element | null {
  const own = documentsOf(tablet, item);
  return own > 0 ? <Key icon="page" onPress={() => toShelf(tablet)}>{say("reader.of_item", { count: own })}</Key> : null;
}

/** Nothing in a session without documents. */
export function SessionDocuments({ tablet }: { tablet: Tablet }): JSX.Element | null {
  if (!hasDocuments(tablet)) return null;
  return (
    <div class="rd-all">
      <SessionCount reader={tablet.reader} brief />
      <Key look="plain" onPress={() => toShelf(tablet)}>{say("reader.see_all", { count: count(tablet) })}</Key>
    </div>
  );
}

export function PageKept({ tablet }: { tablet: Tablet }): JSX.Element | null {
  return isReading(tablet) ? <p class="rd-kept"><Icon name="page" />{say("reader.kept")}</p> : null;
}

let lastTouched: string | undefined;

/** Opens at the item last read, else at the one whose brief led here, else at the one under way. */
export function DocumentsView({ tablet }: { tablet: Tablet }): JSX.Element {
  const list = useRef<HTMLDivElement>(null);
  const view = tablet.view.value;
  const from = view.is === "documents" ? view.from : undefined;
  const leave = (): void => { tablet.view.value = from === undefined ? { is: "now" } : { is: "item", id: from }; };
  useLayoutEffect(() => {
    const item = lastTouched ?? from ?? tablet.live.parts.agenda.value?.under_way ?? "";
    const section = list.current?.querySelector<HTMLElement>(`[data-item="${CSS.escape(item)}"]`);
    if (list.current && section) list.current.scrollTop = section.offsetTop;
    lastTouched = undefined;
  }, []);
  const remember = ({ target }: Event): void => { lastTouched = (target as Element).closest<HTMLElement>("section")?.dataset.item ?? ""; };
  return (
    <Panel tablet={tablet} title={say("reader.documents")} onBack={leave} fixed>
      <div class="rd-all"><SessionCount reader={tablet.reader} /><SearchKey tablet={tablet} /></div>
      <div ref={list} class="rows" tabIndex={0} aria-labelledby="view" onClick={remember}><ShelfList reader={tablet.reader} /></div>
    </Panel>
  );
}
