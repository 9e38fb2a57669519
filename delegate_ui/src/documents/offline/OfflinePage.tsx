/** The kept documents and of the sitting only a vote left unfinished. The desk edge says how old they are. */

import { type ReadonlySignal, signal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { text } from "../../../../hub/client/catalogue.ts";
import { say as readerSay } from "../../../../hub/client/documents/words.ts";
import { dial } from "../../../../hub/client/format.ts";
import { DeskEdge } from "../../../../hub/client/parts/DeskEdge.tsx";
import { GoldKey } from "../../../../hub/client/parts/GoldKey.tsx";
import { Icon, Logo } from "../../../../hub/client/parts/Icon.tsx";
import { Key } from "../../../../hub/client/parts/Key.tsx";
import { Menu } from "../../../../hub/client/parts/Menu.tsx";
import { BriefParts, useBrief, useReturnToLine } from "../brief/BriefParts.tsx";
import { type DrawHeader, Lead } from "../heading.tsx";
import { dotted, itemName } from "../naming.ts";
import { GoneNotice } from "../Notices.tsx";
import type { Item, Reader } from "../reader.ts";
import { ReaderView } from "../ReaderView.tsx";
import { ShelfList } from "../ShelfList.tsx";
import { beginSearch } from "../tools.ts";
import { briefPlan } from "./briefs.ts";
import { LeftVote } from "./LeftVote.tsx";
import type { Ledger } from "./plan.ts";
import { toLiveScreen } from "./returning.ts";
import { ledger } from "./sources.ts";
import { whatIsMissing } from "./Status.tsx";
import { vault } from "./vault.ts";
import { say } from "./words.ts";

/** The item whose brief is open. */
export const openItem = signal<string | undefined>(undefined);

const when = (ms: number): string => `${dial(ms).time} ${dial(ms).day}`;

const header: DrawHeader = (lead, acts = []) => (
  <header class="top rd-bar">{lead}{acts.length > 0 && <Menu acts={acts} label={readerSay("reader.other_acts")} look="bare" />}</header>
);

export function OfflinePage({ reader, back }: { reader: Reader; back: ReadonlySignal<boolean> }): JSX.Element {
  const known = ledger.value;
  if (known === undefined || !reader.shelf.value?.documents.length) return <Nothing />;
  const lost = text("words.lost_since", { time: when(known.heardAt) });
  const item = reader.items.value.find(({ id }) => id === openItem.value);
  const kept = item ? <KeptBrief key={item.id} reader={reader} item={item} /> : <Kept reader={reader} known={known} />;
  return (
    <div class="page of-page">
      <LeftVote />
      {reader.busy.value ? <ReaderView reader={reader} header={header}><Gap reader={reader} /></ReaderView> : kept}
      <DeskEdge
        stateFirst small={back.value ? lost : say("offline.may_have_changed")} bold={back.value ? say("offline.back") : lost}
        gold={back.value && <GoldKey mode="now" act="return" label={say("offline.return")} onAct={toLiveScreen} />}
      />
    </div>
  );
}

function Gap({ reader }: { reader: Reader }): JSX.Element | null {
  const document = reader.document.value;
  const missing = document && !reader.searching.value && missingOf(document.id);
  return missing ? <p class="rd-strip"><Icon name="lost" /><span>{missing}</span></p> : null;
}

/** Measured against the shelf as the hub last gave it. */
export function missingOf(document: number): string | undefined {
  const issued = ledger.value?.shelf.documents.find(({ id }) => id === document);
  return issued && whatIsMissing(issued);
}

function Kept({ reader, known }: { reader: Reader; known: Ledger }): JSX.Element {
  const count = reader.shelf.value?.documents.length ?? 0;
  const others = known.shelf.documents.length - count;
  return (
    <>
      <header class="top">
        <Logo />
        <div class="who"><b>{known.name}</b><span>{say("offline.no_sitting")}</span></div>
        <Key look="plain" icon="search" onPress={() => beginSearch(reader)}>{readerSay("reader.search")}</Key>
      </header>
      <div class="strips"><GoneNotice reader={reader} /></div>
      <main class="of-shelf">
        <h1 id="kept" class="serif">{say("offline.title")}</h1>
        <p>{dotted(say("offline.kept_until", { count, time: when(known.keptUntil) }), others > 0 && say("offline.others", { count: others }))}</p>
        <div class="rows" tabIndex={0} role="group" aria-labelledby="kept"><ShelfList reader={reader} above={(item) => <BriefKey reader={reader} item={item} />} /></div>
      </main>
    </>
  );
}

function BriefKey({ reader, item }: { reader: Reader; item: string }): JSX.Element | null {
  const isKept = vault.value?.names.value.has(briefPlan.value.get(item)?.name ?? "") === true;
  return isKept ? <BriefRow reader={reader} item={item} /> : null;
}

function BriefRow({ reader, item }: { reader: Reader; item: string }): JSX.Element | null {
  if (useBrief(reader, item).is !== "shown") return null;
  return <button type="button" class="br-more" onClick={() => { openItem.value = item; }}>{readerSay("reader.brief")}<Icon name="next" /></button>;
}

function KeptBrief({ reader, item }: { reader: Reader; item: Item }): JSX.Element {
  const { is } = useBrief(reader, item.id);
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), []);
  useReturnToLine();
  return (
    <>
      {header(<Lead back={readerSay("reader.documents")} onBack={() => { openItem.value = undefined; }} title="" />)}
      <div class="strips"><GoneNotice reader={reader} /></div>
      <main class="of-shelf">
        <div class="rows" tabIndex={0} role="group" aria-labelledby="item">
          <div class="br-title"><h1 id="item" class="serif" tabIndex={-1} ref={heading}>{itemName(reader, item.id)}. {item.title}</h1></div>
          {is === "shown" && <BriefParts reader={reader} item={item.id} />}
          {is !== "shown" && is !== "loading" && <ShelfList reader={reader} item={item.id} />}
        </div>
      </main>
    </>
  );
}

function Nothing(): JSX.Element {
  return (
    <main class="single">
      <LeftVote />
      <Icon name="lost" />
      <h1 class="serif">{say("offline.unreachable")}</h1>
      <p>{say("offline.nothing")}</p>
    </main>
  );
}
