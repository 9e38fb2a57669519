/** The search: hits as a list, the chosen one on its page. The place in the open document stays until a hit is opened. */

import type { JSX } from "preact";
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import { boxOf, linesOf, placed } from "../../../hub/client/documents/lines.ts";
import { nameOf } from "../../../hub/client/documents/names.ts";
import { useLoaded } from "../../../hub/client/documents/loading.ts";
import { PageView, useWords } from "../../../hub/client/documents/PageView.tsx";
import { say } from "../../../hub/client/documents/words.ts";
import { Icon } from "../../../hub/client/parts/Icon.tsx";
import { Key } from "../../../hub/client/parts/Key.tsx";
import { theme } from "../../../hub/client/theme.ts";
import { ActText } from "./ActView.tsx";
import { Lead } from "./heading.tsx";
import { phone } from "./layout.ts";
import { soughtOn } from "./matching.ts";
import { dotted, itemName } from "./naming.ts";
import type { Reader } from "./reader.ts";
import type { ReaderViewProps } from "./ReaderView.tsx";
import type { Found, Hit, PageHit, Scope } from "./search.ts";
import { documentOf } from "./shelving.ts";
import { leave, toolsOf } from "./tools.ts";

const LONGEST = 600;
/** Of the page's height, kept above a hit. */
const MARGIN = 400;

export function SearchView({ reader, header, children }: ReaderViewProps): JSX.Element {
  const { found, chosen } = toolsOf(reader).search;
  const choose = (index: number): void => { chosen.value = index; };
  const hits = found.value?.hits ?? [];
  const at = Math.min(chosen.value, hits.length - 1);
  const hit = hits[at];
  const back = reader.version.value ? say("reader.page", { page: reader.page.value }) : say("reader.back");
  return (
    <>
      {header(<Lead back={back} onBack={() => leave(reader)} title={say("reader.search_documents")} />)}
      {children}
      <SearchBar reader={reader} />
      <main class="rd rd-search">
        <section class="rd-hits">
          <h1 class="vh">{say("reader.search_documents")}</h1>
          <Summary reader={reader} found={found.value} at={at} />
          <Hits reader={reader} hits={hits} at={at} choose={choose} />
          {hit && !phone.value && <Steps at={at} count={hits.length} choose={choose} label={say("key" in hit ? "reader.read_act" : "reader.read_page")} read={() => void read(reader, hit)} />}
        </section>
        {!phone.value && (!hit ? <div class="rd-pages" /> : "key" in hit ? <ActText reader={reader} place={hit} preview /> : <Preview reader={reader} hit={hit} />)}
      </main>
    </>
  );
}

function SearchBar({ reader }: { reader: Reader }): JSX.Element {
  const { query, scope, item, found, again } = toolsOf(reader).search;
  const field = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => {
    if (found.value?.hits.length && found.value.is === "done") return; // back from an act: a keyboard would hide the hits
    field.current?.select();
    field.current?.focus();
  }, []);
  const open = reader.version.value !== undefined;
  const scopes: [Scope, string | false | undefined][] = [["document", open && say("reader.this_document")], ["item", itemName(reader, item.value)], ["session", say("reader.session")]];
  return (
    <div class="rd-strip rd-query">
      <form class="rd-field" role="search" onSubmit={(event) => { event.preventDefault(); field.current?.blur(); again(); }}>
        <Icon name="search" />
        <input ref={field} type="search" autocomplete="off" maxLength={LONGEST} aria-label={say("reader.search_documents")} value={query.value} onInput={(event) => { query.value = event.currentTarget.value; }} />
      </form>
      <div class="rd-scopes" role="group" aria-label={say("reader.scope")}>
        {scopes.map(([name, label]) => label && <Key key={name} pressed={scope.value === name} onPress={() => { scope.value = name; }}>{label}</Key>)}
      </div>
    </div>
  );
}

const noneClose = (hits: readonly Hit[]): boolean => hits.every(({ close }) => close === false);

function summaryOf({ is, hits, capped, tooLong, missed }: Found, at: number): string {
  if (is !== "done") return say(is === "running" ? "reader.searching" : "reader.search_failed");
  const count = hits.length === 0 ? say("reader.no_hits") : noneClose(hits) ? say("reader.only_nearest") : say("reader.hit_of", { number: at + 1, count: hits.length });
  return dotted(tooLong && say("reader.too_long"), count, capped && say("reader.capped"), missed ? say("reader.missed", { count: missed }) : undefined);
}

function Summary({ reader, found, at }: { reader: Reader; found: Found | undefined; at: number }): JSX.Element {
  const { scope, again } = toolsOf(reader).search;
  const narrow = found?.is === "done" && noneClose(found.hits) && scope.value !== "session";
  const offline = scope.value === "session" && !reader.online.value;
  return (
    <div class="rd-strip">
      <span role="status">{dotted(found ? summaryOf(found, at) : say("reader.search_hint"), offline && say("reader.library_offline"))}</span>
      {found?.is === "failed" && <Key onPress={again}>{say("reader.again")}</Key>}
      {narrow && <Key onPress={() => { scope.value = "session"; }}>{say("reader.widen")}</Key>}
    </div>
  );
}

interface HitsProps { reader: Reader; hits: readonly Hit[]; at: number; choose: (index: number) => void }

function Hits({ reader, hits, at, choose }: HitsProps): JSX.Element {
  const list = useRef<HTMLOListElement>(null);
  useLayoutEffect(() => { if (document.activeElement === document.body) list.current?.querySelectorAll<HTMLElement>("button:first-child")[at]?.focus(); }, []);
  useEffect(() => { list.current?.children[at]?.scrollIntoView({ block: "nearest" }); }, [at]);
  return (
    <ol ref={list} class="rd-list">
      {hits.map((hit, index) => (
        <li key={index}>
          <button type="button" aria-current={index === at && !phone.value} onClick={() => (phone.value || index === at ? void read(reader, hit) : choose(index))}>
            <b>{"key" in hit ? dotted(hit.name, hit.place) : titleOf(reader, hit)}</b>
            {"key" in hit && <><small class="rd-subject">{hit.title}</small><small>{hit.issuer}</small></>}
            <span>{hit.snippet.map(([words, sought]) => (sought ? <mark>{words}</mark> : words))}</span>
          </button>
          {"key" in hit && <button type="button" class="rd-force" onClick={() => { reader.act.value = { ...hit, grounds: hit.provision }; }}><b class="tag rd-status">{hit.status}</b></button>}
        </li>
      ))}
    </ol>
  );
}

function titleOf(reader: Reader, { version, page, label }: PageHit): string {
  const document = documentOf(reader.shelf.value, version);
  const name = document && nameOf(document, document.versions.find(({ id }) => id === version)?.number ?? 1);
  const item = toolsOf(reader).search.scope.value === "session" && itemName(reader, document?.item);
  return dotted(item, label ?? name, say("reader.on_page", { page }));
}

function Steps({ at, count, label, choose, read }: { at: number; count: number; label: string; choose: (index: number) => void; read: () => void }): JSX.Element {
  return (
    <div class="rd-keys">
      <Key look="plain" icon="back" onPress={() => choose((at + count - 1) % count)}>{say("reader.previous")}</Key>
      <Key look="plain" icon="next" iconLast onPress={() => choose((at + 1) % count)}>{say("reader.next")}</Key>
      <Key onPress={read}>{label}</Key>
    </div>
  );
}

/** Opens at the hit if the page's words are at hand, else at the page's top. */
async function read(reader: Reader, hit: Hit): Promise<void> {
  if ("key" in hit) {
    reader.act.value = hit;
    return;
  }
  const { version, page, nth = 0 } = hit;
  const words = reader.source.holdsWords(version, page) ? (await reader.source.words(version, page)).flat() : [];
  const first = soughtOn(words, toolsOf(reader).search.query.value)[nth]?.[0] ?? -1;
  reader.open(version, page, Math.max(0, (words[first]?.[2] ?? 0) - MARGIN));
  reader.searching.value = false;
}

function Preview({ reader, hit }: { reader: Reader; hit: PageHit }): JSX.Element {
  const version = useLoaded(String(hit.version), () => reader.source.version(hit.version));
  const page = version.value?.pages[hit.page - 1];
  return (
    <div class="rd-pages" tabIndex={0} role="region" aria-label={titleOf(reader, hit)}>
      {version.failed && <p>{say("reader.failed")}</p>}
      {page && (
        <PageView source={reader.source} version={hit.version} page={page} night={theme.value === "dark"}>
          <Boxes reader={reader} version={hit.version} page={hit.page} current={hit.nth ?? 0} />
        </PageView>
      )}
    </div>
  );
}

/** The words searched for on a page: boxed, and the current one inverted. */
function Boxes({ reader, version, page, current }: { reader: Reader; version: number; page: number; current: number }): JSX.Element {
  const paragraphs = useWords(reader.source, version, page);
  const words = paragraphs?.flat() ?? [];
  const box = useRef<HTMLElement>(null);
  useEffect(() => { box.current?.scrollIntoView({ block: "center" }); }, [paragraphs, current]);
  const boxes = soughtOn(words, toolsOf(reader).search.query.value).flatMap((run, nth) =>
    linesOf(words.slice(...run)).map((line) => <i ref={nth === current ? box : null} class={nth === current ? "rd-hit current" : "rd-hit"} style={placed(boxOf(line))} />));
  return <>{boxes}</>;
}
