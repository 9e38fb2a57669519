/** Ways through a document: its pages as small pictures, and its contents with the search and the changes. */

import { useComputed } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { useAddress, useLoaded } from "../../../hub/client/documents/loading.ts";
import type { Version } from "../../../hub/client/documents/shelf.ts";
import { say } from "../../../hub/client/documents/words.ts";
import { Key } from "../../../hub/client/parts/Key.tsx";
import type { Changes } from "./Changes.tsx";
import { pagesShown } from "./layout.ts";
import type { Reader } from "./reader.ts";
import { beginSearch } from "./tools.ts";

export interface VersionProps { reader: Reader; version: Version }

/** Of the page's height, kept above a heading. */
const MARGIN = 60;

/** The panel closes, and the page has the screen again. */
function go(reader: Reader, page: number, y = 0): void {
  reader.turn(page, y);
  reader.panel.value = undefined;
}

function useCurrentInView<E extends HTMLElement>(current: unknown) {
  const list = useRef<E>(null);
  useEffect(() => { list.current?.querySelector("[aria-current=true]")?.scrollIntoView({ block: "nearest" }); }, [current]);
  return list;
}

export function Thumbnails({ reader, version }: VersionProps): JSX.Element {
  const shown = pagesShown(reader);
  const led = reader.plugins.value.map((plugin) => plugin.led?.(version.id)).find(Boolean);
  const list = useCurrentInView<HTMLElement>(shown[0]);
  return (
    <>
      <div class="ph"><h2>{say("reader.all_pages")}</h2></div>
      <nav ref={list} class="rd-thumbs" aria-label={say("reader.all_pages")}>
        {version.pages.map((page) => <Thumbnail key={page.number} reader={reader} version={version} page={page} current={shown.includes(page.number)} led={led === page.number} />)}
      </nav>
    </>
  );
}

interface ThumbnailProps extends VersionProps { page: Version["pages"][number]; current: boolean; led: boolean }

/** Holds its picture only while in view. Tab stops at the current one; the arrow keys turn. */
function Thumbnail({ reader, version, page, current, led }: ThumbnailProps): JSX.Element {
  const key = useRef<HTMLButtonElement>(null);
  const [seen, see] = useState(false);
  useEffect(() => {
    const watcher = new IntersectionObserver((entries) => see(entries.at(-1)?.isIntersecting === true));
    if (key.current) watcher.observe(key.current);
    return () => watcher.disconnect();
  }, []);
  return (
    <button
      ref={key} type="button" class={led ? "led" : undefined} tabIndex={current ? 0 : -1} aria-current={current}
      aria-label={say("reader.page", { page: page.number })} onClick={() => go(reader, page.number)}
    >
      <span>{page.number}</span>
      <i style={{ aspectRatio: `${page.width} / ${page.height}` }}>{seen && <Small reader={reader} version={version} page={page.number} />}</i>
    </button>
  );
}

function Small({ reader, version, page }: VersionProps & { page: number }): JSX.Element | null {
  const address = useAddress(useLoaded(`${version.id}/${page}`, () => reader.source.thumbnail(version.id, page)).value);
  return address ? <img src={address} alt="" /> : null;
}

/** The last heading above the top of the screen, or the first on its page. */
function headingAt({ outline }: Version, page: number, y: number): number {
  const passed = outline.filter((entry) => entry.page < page || (entry.page === page && entry.y <= y + 2 * MARGIN)).length - 1;
  return outline[passed]?.page !== page && outline[passed + 1]?.page === page ? passed + 1 : passed;
}

export function Contents({ reader, version, changes }: VersionProps & { changes: Changes }): JSX.Element {
  const current = useComputed(() => headingAt(version, reader.page.value, reader.place.value?.y ?? 0)).value;
  const list = useCurrentInView<HTMLOListElement>(current);
  const closing = (act: () => void) => (): void => { reader.panel.value = undefined; act(); };
  return (
    <>
      <div class="ph"><h2>{say("reader.contents")}</h2><small>{say("reader.pages", { count: version.pages.length })}</small></div>
      <div class="rd-ways">
        <Key look="plain" icon="search" onPress={closing(() => beginSearch(reader))}>{say("reader.search_here")}</Key>
        {changes.all.length > 0 && <Key look="plain" icon="marker" onPress={closing(() => changes.step(1))}>{say("reader.changes", { count: changes.all.length, number: changes.against })}</Key>}
        <Key look="plain" icon="grid" onPress={() => { reader.panel.value = "pages"; }}>{say("reader.all_pages")}</Key>
      </div>
      <ol ref={list} class="rd-list">
        {version.outline.map(({ title, page, y, level }, index) => (
          <li key={index}>
            <button type="button" data-level={level} aria-current={index === current} onClick={() => go(reader, page, Math.max(0, y - MARGIN))}><span>{title}</span> <span>{page}</span></button>
          </li>
        ))}
      </ol>
    </>
  );
}
