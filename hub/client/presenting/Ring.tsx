/** The pointer on a page: a ring, so that the word in it stays readable. Lies in a box of the page's size. */

import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { placed } from "../documents/lines.ts";
import type { Spot } from "./clauses.ts";

/** With `inSight` the page is scrolled to wherever the ring moves. */
export function Ring({ spot, inSight }: { spot: Spot | undefined; inSight?: boolean }): JSX.Element | null {
  const anchor = useRef<HTMLElement>(null);
  useEffect(() => {
    if (inSight) anchor.current?.scrollIntoView({ block: "nearest", inline: "nearest" });
  }, [spot?.x, spot?.y]);
  if (spot === undefined) return null;
  const style = placed([spot.x, spot.y, 0, 0]);
  return <><i class="pr-anchor" ref={anchor} style={style} /><i class="pr-ring" style={style} /></>;
}
