/** The reader: its bar, the page, and a side panel. Needs no live socket; the desk edge is its parent's. */

import type { ComponentChildren, JSX } from "preact";
import { PageView } from "../../../hub/client/documents/PageView.tsx";
import { say } from "../../../hub/client/documents/words.ts";
import { Key } from "../../../hub/client/parts/Key.tsx";
import type { Reader } from "./reader.ts";

export interface ReaderViewProps {
  reader: Reader;
  /** At the end of the bar: the clock. */
  corner?: ComponentChildren;
  /** Lines under the bar that speak of the sitting or of the link. */
  children?: ComponentChildren;
}

export function ReaderView({ reader, corner, children }: ReaderViewProps): JSX.Element {
  const version = reader.version.value;
  const plugins = reader.plugins.value;
  const at = reader.place.value?.page ?? 1;
  const page = version?.pages[at - 1];
  const panel = plugins.find((plugin) => plugin.panel && plugin.panel.name === reader.panel.value)?.panel;
  return (
    <>
      <header class="top rd-bar">
        <Key look="plain" onPress={reader.close}>{say("reader.back")}</Key>
        <div class="who"><b>{version?.document.title}</b><span>{[say("reader.page_of", { page: at, count: version?.pages.length ?? 0 }), ...plugins.map((plugin) => plugin.subtitle?.())].filter(Boolean).join(" · ")}</span></div>
        <Key look="plain" onPress={() => reader.turn(Math.max(1, at - 1))}>{say("reader.previous_page")}</Key>
        <Key look="plain" onPress={() => reader.turn(Math.min(version?.pages.length ?? 1, at + 1))}>{say("reader.next_page")}</Key>
        {plugins.map((plugin) => plugin.tool?.())}
        {corner}
      </header>
      {children}
      <main class="rd">
        <div class="rd-middle">
          {plugins.map((plugin) => plugin.strip?.())}
          <div class="rd-pages" tabIndex={0}>
            {version && page && <PageView source={reader.source} version={version.id} page={page}>{plugins.map((plugin) => plugin.overlay?.(version, at))}</PageView>}
          </div>
        </div>
        {panel && <aside class="rd-side" aria-label={panel.label()}>{panel.draw()}</aside>}
      </main>
    </>
  );
}
