/** The page before the presenter: a press on a clause enlarges it on the wall, and the hand is the pointer. */

import { type Signal, useSignal } from "@preact/signals";
import type { JSX, TargetedPointerEvent } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { placed } from "../documents/lines.ts";
import { GRID } from "../documents/shelf.ts";
import { type Spot, frameOf, textOf } from "./clauses.ts";
import type { Lectern } from "./lectern.ts";
import type { Shown } from "./presented.ts";
import { Ring } from "./Ring.tsx";
import { say } from "./words.ts";

function spotUnder({ currentTarget, clientX, clientY }: TargetedPointerEvent<HTMLElement>): Spot {
  const { left, top, width, height } = currentTarget.getBoundingClientRect();
  const within = (share: number): number => Math.round(Math.min(1, Math.max(0, share)) * GRID);
  return { x: within((clientX - left) / width), y: within((clientY - top) / height) };
}

export function Sheet({ lectern, shown, points }: { lectern: Lectern; shown: Shown; points: boolean }): JSX.Element {
  const { id, page, clause, leaf } = shown;
  const hand = useSignal<Spot | undefined>(undefined);
  const sheet = useRef<HTMLDivElement>(null);
  const point = (spot?: Spot): void => {
    if (spot || hand.peek()) lectern.live.following.point({ presentation: id, page, ...spot });
    hand.value = spot;
  };
  const move = (event: TargetedPointerEvent<HTMLElement>): void => point(points ? spotUnder(event) : undefined);
  useEffect(() => () => point(), [id, page, points]);
  useEffect(() => sheet.current?.parentElement?.scrollTo(0, 0), [id, page]);
  useEffect(() => void sheet.current?.querySelector("[aria-pressed=true]")?.scrollIntoView({ block: "nearest" }), [page, clause]);
  return (
    <div class={points ? "pr-sheet pr-points" : "pr-sheet"} ref={sheet} data-page={page} onPointerDown={move} onPointerMove={move} onPointerLeave={() => point()}>
      <img src={leaf.picture} width={leaf.width} height={leaf.height} alt={say("present.page", { page })} draggable={false} />
      {leaf.paragraphs.map((paragraph, place) => paragraph.length > 0 && (
        <button
          key={place} type="button" class="pr-clause" style={placed(frameOf(paragraph))} aria-label={textOf(paragraph)} aria-pressed={place === clause}
          onClick={() => void lectern.show(page, place === clause ? undefined : place)}
        />
      ))}
      <Hand hand={hand} />
    </div>
  );
}

/** Only this is drawn anew while the hand moves. */
function Hand({ hand }: { hand: Signal<Spot | undefined> }): JSX.Element {
  return <Ring spot={hand.value} />;
}
