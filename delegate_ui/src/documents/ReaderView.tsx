/** The reader: its header, the page, a side panel and the toolbar. Needs no live socket; the desk edge is its parent's. */

import type { ComponentChildren, JSX } from "preact";
import type { Adopted } from "../../../hub/client/adopted-amendments.ts";
import { nameOf } from "../../../hub/client/documents/names.ts";
import { say } from "../../../hub/client/documents/words.ts";
import { Key } from "../../../hub/client/parts/Key.tsx";
import { ActView } from "./ActView.tsx";
import { type Changes, ChangeStrip, useChanges } from "./Changes.tsx";
import { type DrawHeader, Lead } from "./heading.tsx";
import { phone } from "./layout.ts";
import { readerActs } from "./menu.ts";
import { itemName } from "./naming.ts";
import { AloudNotice, NewerVersion } from "./Notices.tsx";
import { Pages } from "./Pages.tsx";
import { Contents, Thumbnails, type VersionProps } from "./Panels.tsx";
import type { Reader } from "./reader.ts";
import { SearchView } from "./SearchView.tsx";
import { SourceLine } from "./SourceLine.tsx";
import { Toolbar } from "./Toolbar.tsx";
import { leave, toolsOf } from "./tools.ts";

export interface ReaderViewProps {
  reader: Reader;
  header: DrawHeader;
  /** The amendments to the open text, which its pages do not show. */
  adopted?: readonly Adopted[];
  /** Lines under the header that speak of the sitting or of the link. */
  children?: ComponentChildren;
}

export function ReaderView(props: ReaderViewProps): JSX.Element {
  const { reader, header, adopted = [], children } = props;
  const version = reader.version.value;
  if (reader.act.value) return <div class="rd-upper"><ActView {...props} place={reader.act.value} /></div>;
  if (reader.searching.value) return <div class="rd-upper"><SearchView {...props} /></div>;
  const view = reader.plugins.value.map((plugin) => plugin.view?.()).find(Boolean);
  const back = view ? say("reader.page", { page: reader.page.value }) : itemName(reader, version?.document.item);
  const title = version && !phone.value ? nameOf(version.document, version.number) : "";
  const lead = <Lead back={back ? <><span class="vh">{say("reader.back")} </span>{back}</> : say("reader.back")} onBack={() => leave(reader)} title={title} />;
  return (
    <>
      <div class="rd-upper">
        {header(lead, view ? [] : readerActs(reader))}
        {children}
        {view ?? (version ? <Reading key={version.id} reader={reader} version={version} adopted={adopted} /> : <main class="rd rd-empty"><p role="status">{say(reader.failed.value ? "reader.failed" : "reader.loading")}</p></main>)}
      </div>
      {version && !view && <Toolbar reader={reader} />}
    </>
  );
}

function Reading({ reader, version, adopted }: VersionProps & { adopted: readonly Adopted[] }): JSX.Element {
  const { aloud } = toolsOf(reader);
  const changes = useChanges(reader, version);
  return (
    <main class="rd">
      <h1 class="vh">{version.document.title}</h1>
      <div class="rd-middle">
        <SourceLine reader={reader} version={version} adopted={adopted} />
        <div role="status"><NewerVersion reader={reader} /><AloudNotice aloud={aloud} /></div>
        {reader.plugins.value.map((plugin) => plugin.strip?.())}
        <ChangeStrip reader={reader} changes={changes} />
        <Pages reader={reader} version={version} changes={changes} />
      </div>
      <Side reader={reader} version={version} changes={changes} />
    </main>
  );
}

function Side({ reader, version, changes }: VersionProps & { changes: Changes }): JSX.Element | null {
  const panels = [
    { name: "contents", label: () => say("reader.contents"), draw: () => <Contents reader={reader} version={version} changes={changes} /> },
    { name: "pages", label: () => say("reader.contents"), draw: () => <Thumbnails reader={reader} version={version} /> },
    ...reader.plugins.value.flatMap((plugin) => plugin.panel ?? []),
  ];
  const panel = panels.find(({ name }) => name === reader.panel.value);
  if (panel === undefined) return null;
  return (
    <aside key={panel.name} class="rd-side" data-panel={panel.name} aria-label={panel.label()}>
      <Key look="bare" icon="close" class="rd-close" label={say("reader.dismiss")} onPress={() => { reader.panel.value = undefined; }} />
      {panel.draw()}
    </aside>
  );
}
