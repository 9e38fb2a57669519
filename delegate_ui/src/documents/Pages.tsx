/** The page or the two pages being read, and the keys that do what fingers do. */

import type { ComponentChildren, JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { PageView } from "../../../hub/client/documents/PageView.tsx";
import type { Version } from "../../../hub/client/documents/shelf.ts";
import { say } from "../../../hub/client/documents/words.ts";
import { Key } from "../../../hub/client/parts/Key.tsx";
import { theme } from "../../../hub/client/theme.ts";
import { abreast, pageBeside, pagesShown, sideBySide, step, wide } from "./layout.ts";
import { type Reader, ZOOM } from "./reader.ts";
import { keepInStep, zoomStep } from "./scrolling.ts";

interface PagesProps { reader: Reader; version: Version; over: (page: number) => ComponentChildren }

/** A browser frames what takes the focus before the first touch. The frame waits here until the keyboard is used. */
function focusQuietly(frame: HTMLElement): void {
  frame.toggleAttribute("data-unasked", true);
  for (const type of ["keyup", "blur"]) frame.addEventListener(type, () => frame.removeAttribute("data-unasked"), { once: true });
  frame.focus();
}

export function Pages({ reader, version, over }: PagesProps): JSX.Element {
  const frame = useRef<HTMLDivElement>(null);
  const sheets = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (frame.current && !reader.covered.peek()) focusQuietly(frame.current);
    return frame.current && sheets.current ? keepInStep(reader, frame.current, sheets.current) : undefined;
  }, []);
  const plugins = reader.plugins.value;
  const draws = plugins.some((plugin) => plugin.takesTouch?.());
  return (
    <div ref={frame} class={draws ? "rd-pages drawing" : "rd-pages"} tabIndex={0} role="region" aria-label={version.document.title}>
      <div ref={sheets} class={abreast.value === 2 ? "rd-sheets two" : "rd-sheets"}>
        {pagesShown(reader).flatMap((number) => version.pages[number - 1] ?? []).map((page) => (
          <PageView key={page.number} source={reader.source} version={version.id} page={page} night={theme.value === "dark"}>
            {over(page.number)}
            {plugins.map((plugin) => plugin.overlay?.(version, page.number))}
          </PageView>
        ))}
      </div>
    </div>
  );
}

export function PageKeys({ reader }: { reader: Reader }): JSX.Element {
  const zoom = reader.zoom.value;
  const off = (can: boolean): string | undefined => (can ? undefined : "");
  const both = (): void => {
    sideBySide.value = abreast.value === 2 ? "off" : "on";
    if (abreast.value === 2 && reader.panel.value === "contents") reader.panel.value = undefined;
  };
  return (
    <div class="rd-keys">
      <Key look="plain" icon="back" off={off(pageBeside(reader, -1) !== undefined)} onPress={() => step(reader, -1)}><span class="rd-word">{say("reader.previous_page")}</span></Key>
      <div>
        <Key look="bare" icon="minus" label={say("reader.smaller")} off={off(zoom > ZOOM.least)} onPress={() => zoomStep(reader, -1)} />
        <Key look="plain" onPress={() => reader.zoomTo(1)}>{Math.round(zoom * 100)} %<span class="vh">{say("reader.fit")}</span></Key>
        <Key look="bare" icon="plus" label={say("reader.larger")} off={off(zoom < reader.mostZoom.value)} onPress={() => zoomStep(reader, 1)} />
        {wide.value && <Key look="plain" pressed={abreast.value === 2} onPress={both}>{say("reader.two_pages")}</Key>}
      </div>
      <Key look="plain" icon="next" iconLast off={off(pageBeside(reader, 1) !== undefined)} onPress={() => step(reader, 1)}><span class="rd-word">{say("reader.next_page")}</span></Key>
    </div>
  );
}
