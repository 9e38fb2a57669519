/** A page's words, invisible over their picture: for selecting, copying and screen readers. */

import type { JSX } from "preact";
import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import { boxOf, linesOf } from "./lines.ts";
import { GRID, type Paragraph, type Word } from "./shelf.ts";

/** Laid out once at this width and then scaled, so zooming never sets the text again. */
const WIDTH = 2048;
const ACROSS = WIDTH / GRID;
const MEASURED_PX = 100;
let ruler: CanvasRenderingContext2D | null | undefined;

function natural(text: string, size: number): number {
  if (ruler === undefined) {
    ruler = document.createElement("canvas").getContext("2d");
    if (ruler) ruler.font = `${MEASURED_PX}px serif`;
  }
  return ((ruler?.measureText(text).width ?? 0) * size) / MEASURED_PX;
}

/** The words stay inline, which a screen reader takes as running text; spacing fits each to its box. */
function spacing([text, x, , width]: Word, next: Word | undefined, size: number): Record<string, string> {
  const letter = (width * ACROSS - natural(text, size)) / Math.max(1, text.length);
  const gap = next ? (next[1] - x - width) * ACROSS - natural(" ", size) - letter : 0;
  return { letterSpacing: `${letter}px`, wordSpacing: `${gap}px` };
}

function typeset(paragraphs: readonly Paragraph[], down: number): JSX.Element[] {
  let index = 0;
  const line = (words: readonly Word[]): JSX.Element => {
    const [x, y, , height] = boxOf(words);
    const size = height * down * 0.85;
    return (
      <span class="leaf-line" style={{ left: `${x * ACROSS}px`, top: `${y * down}px`, fontSize: `${size}px` }}>
        {words.map((word, at) => <span data-word={index++} style={spacing(word, words[at + 1], size)}>{`${word[0]} `}</span>)}
      </span>
    );
  };
  return paragraphs.map((paragraph) => <p>{linesOf(paragraph).map(line)}</p>);
}

export function TextLayer({ paragraphs, aspect }: { paragraphs: readonly Paragraph[]; aspect: number }): JSX.Element {
  const layer = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const element = layer.current;
    if (!element?.parentElement) return undefined;
    const fit = (width: number): void => { element.style.transform = `scale(${width / WIDTH})`; };
    fit(element.parentElement.clientWidth);
    const watcher = new ResizeObserver(([page]) => fit(page?.contentRect.width ?? 0));
    watcher.observe(element.parentElement);
    return () => watcher.disconnect();
  }, []);
  const set = useMemo(() => typeset(paragraphs, ACROSS / aspect), [paragraphs, aspect]);
  return <div ref={layer} class="leaf-text" lang="vi" style={{ width: `${WIDTH}px`, height: `${WIDTH / aspect}px` }}>{set}</div>;
}
