/** A key at the lower edge of a text that scrolls. It covers the line that the edge would cut, and leads on from there. */

import type { JSX } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { Icon } from "../../hub/client/parts/Icon.tsx";
import { say } from "./words.ts";

/** In pixels. */
const KEY_HEIGHT = 28;
/** A box's own padding, and margins, are not more to read. */
const SLACK = 8;

/** Return the key's height: from the top of the first line that is not wholly above it. 0 where it is not needed. */
function heightIn(box: HTMLElement, key: HTMLElement): number {
  if (box.scrollHeight - box.scrollTop - box.clientHeight <= SLACK) return 0;
  const { top, bottom } = box.getBoundingClientRect();
  const texts = document.createTreeWalker(box, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  let edge = bottom - KEY_HEIGHT;
  while (texts.nextNode()) {
    if (key.contains(texts.currentNode)) continue;
    range.selectNodeContents(texts.currentNode);
    const cut = [...range.getClientRects()].find((line) => line.top < edge && line.bottom > edge + 1);
    if (cut) edge = cut.top;
  }
  // In a box of one or two lines the key would leave nothing to read.
  return edge - top < KEY_HEIGHT ? 0 : Math.floor(bottom - edge) - 1;
}

/** It stands last in the box that scrolls. */
export function ReadOn(): JSX.Element {
  const key = useRef<HTMLButtonElement>(null);
  const [height, setHeight] = useState(0);
  const measure = (): void => {
    if (key.current?.parentElement) setHeight(heightIn(key.current.parentElement, key.current));
  };
  useLayoutEffect(measure);
  useEffect(() => {
    const box = key.current?.parentElement;
    if (!box) return undefined;
    const sizes = new ResizeObserver(measure);
    sizes.observe(box);
    box.addEventListener("scroll", measure);
    document.fonts.addEventListener("loadingdone", measure);
    return () => {
      sizes.disconnect();
      box.removeEventListener("scroll", measure);
      document.fonts.removeEventListener("loadingdone", measure);
    };
  }, []);
  const readOn = (): void => {
    const box = key.current?.parentElement;
    box?.scrollBy(0, box.clientHeight - height);
    // The key goes away at the end of the text, and must not take the focus with it.
    box?.focus({ preventScroll: true });
  };
  return (
    <button
      type="button"
      class="read-on"
      ref={key}
      hidden={height === 0}
      style={{ height: `${height}px`, marginTop: `${-height}px` }}
      onClick={readOn}
    >
      {say("tablet.read_on")}
      <Icon name="down" />
    </button>
  );
}
