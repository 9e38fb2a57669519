/**
 * One page of a document: its picture, its words as selectable text, and `children` over both.
 *
 * It is as wide as its parent. Children lie in a box of exactly the page's size: place them with `placed` from
 * lines.ts, in per cent, or in an SVG with `viewBox="0 0 4096 4096"`. They take no touches unless they set
 * `pointer-events`. Each word is a `[data-word]`, numbered through the page. The screen imports page.css.
 */

import type { ComponentChildren, JSX } from "preact";
import { useState } from "preact/hooks";
import type { Box } from "./lines.ts";
import { useAddress, useLoaded } from "./loading.ts";
import { photographsOn } from "./photographs.ts";
import { GRID, type Paragraph, type Source, type Version } from "./shelf.ts";
import { TextLayer } from "./TextLayer.tsx";
import { Tiles } from "./Tiles.tsx";
import { say } from "./words.ts";

export interface PageViewProps {
  source: Source;
  version: number;
  page: Version["pages"][number];
  /** No text layer, as on the wall. */
  pictureOnly?: boolean;
  /** Light letters on a dark page. A map keeps its colours, which have meanings. */
  night?: boolean;
  children?: ComponentChildren;
}

/** A page's paragraphs, once they are there. */
export function useWords(source: Source, version: number, page: number): readonly Paragraph[] | undefined {
  return useLoaded(`${version}/${page}`, () => source.words(version, page)).value;
}

export function PageView({ source, version, page, pictureOnly, night, children }: PageViewProps): JSX.Element {
  const picture = useLoaded(`${version}/${page.number}`, () => source.picture(version, page.number));
  const address = useAddress(picture.value);
  // Setting the words takes longer than drawing the picture, so it waits for that.
  const [drawn, setDrawn] = useState(false);
  const afterPaint = (): void => void requestAnimationFrame(() => setTimeout(() => setDrawn(true)));
  return (
    <div
      class="leaf" role="group" aria-label={say("reader.page", { page: page.number })} aria-busy={address === undefined && !picture.failed}
      onLoadCapture={afterPaint} onErrorCapture={afterPaint} data-page={page.number} style={{ aspectRatio: `${page.width} / ${page.height}` }}
    >
      {address ? <Picture key={address} address={address} night={night === true && !page.tiles} /> : <p class="leaf-wait">{say(picture.failed ? "reader.page_failed" : "reader.loading")}</p>}
      {page.tiles && <Tiles source={source} version={version} page={page.number} grid={page.tiles} />}
      {!pictureOnly && (drawn || picture.failed) && <Words source={source} version={version} page={page} />}
      <div class="leaf-over">{children}</div>
    </div>
  );
}

function Picture({ address, night }: { address: string; night: boolean }): JSX.Element {
  const [photographs, found] = useState<readonly Box[]>([]);
  if (!night) return <img key="day" src={address} alt="" />;
  const cut = ([x, y, width, height]: Box): string => [y, GRID - x - width, GRID - y - height, x].map((part) => `${(part / GRID) * 100}%`).join(" ");
  return (
    <>
      <img key="night" class="night" src={address} alt="" onLoad={({ currentTarget }) => found(photographsOn(currentTarget))} />
      {photographs.map((box) => <img src={address} alt="" style={{ clipPath: `inset(${cut(box)})` }} />)}
    </>
  );
}

function Words({ source, version, page }: PageViewProps): JSX.Element | null {
  const paragraphs = useWords(source, version, page.number);
  return paragraphs ? <TextLayer key={`${version}/${page.number}`} paragraphs={paragraphs} aspect={page.width / page.height} /> : null;
}
