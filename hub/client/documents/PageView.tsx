/**
 * One page of a document: its picture, its words as selectable text, and `children` over both.
 *
 * It is as wide as its parent. Children lie in a box of exactly the page's size: place them with `placed` from
 * lines.ts, in per cent, or in an SVG with `viewBox="0 0 4096 4096"`. They take no touches unless they set
 * `pointer-events`. Each word is a `[data-word]`, numbered through the page. The screen imports page.css.
 */

import type { ComponentChildren, JSX } from "preact";
import { useAddress, useLoaded } from "./loading.ts";
import type { Paragraph, Source, Version } from "./shelf.ts";
import { TextLayer } from "./TextLayer.tsx";
import { say } from "./words.ts";

export interface PageViewProps {
  source: Source;
  version: number;
  page: Version["pages"][number];
  /** No text layer, as on the wall. */
  pictureOnly?: boolean;
  children?: ComponentChildren;
}

/** A page's paragraphs, once they are there. */
export function useWords(source: Source, version: number, page: number): readonly Paragraph[] | undefined {
  return useLoaded(`${version}/${page}`, () => source.words(version, page)).value;
}

export function PageView({ source, version, page, pictureOnly, children }: PageViewProps): JSX.Element {
  const picture = useLoaded(`${version}/${page.number}`, () => source.picture(version, page.number));
  const address = useAddress(picture.value);
  return (
    <div
      class="leaf" role="group" aria-label={say("reader.page", { page: page.number })} aria-busy={address === undefined && !picture.failed}
      data-page={page.number} style={{ aspectRatio: `${page.width} / ${page.height}` }}
    >
      {address ? <img src={address} alt="" draggable={false} /> : <p class="leaf-wait">{say(picture.failed ? "reader.page_failed" : "reader.loading")}</p>}
      {!pictureOnly && <Words source={source} version={version} page={page} />}
      <div class="leaf-over">{children}</div>
    </div>
  );
}

function Words({ source, version, page }: PageViewProps): JSX.Element | null {
  const paragraphs = useWords(source, version, page.number);
  return paragraphs ? <TextLayer key={`${version}/${page.number}`} paragraphs={paragraphs} aspect={page.width / page.height} /> : null;
}
