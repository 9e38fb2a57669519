/** The page before the presenter: a press on a clause enlarges it on the wall, and the hand is the pointer. */

import { type Signal, useSignal } from "@preact/signals";
import type { JSX, TargetedPointerEvent } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { placed } from "../documents/lines.ts";
import { GRID } from "../documents/shelf.ts";
import { type Spot, frameOf, textOf } from "./clauses.ts";
import type { Lectern } from "./lectern.ts";
import { mostInSight, portionIn } from "./portions.ts";
import type { Shown } from "./presented.ts";
import { Ring } from "./Ring.tsx";
import { say } from "./words.ts";

function spotUnder({ currentTarget, clientX, clientY }: TargetedPointerEvent<HTMLElement>): Spot {
  const { left, top, width, height } = currentTarget.getBoundingClientRect();
  const within = (share: number): number => Math.round(Math.min(1, Math.max(0, share)) * GRID);
  return { x: within((clientX - left) / width), y: within((clientY - top) / height) };
}

/** The page has come to rest under the presenter's hand. */
const RESTED_MS = 300;

/** Scrolling to another portion takes the wall there. Returns what ends that. */
function leadByScrolling(lectern: Lectern, sheet: HTMLElement, well: HTMLElement): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const lead = (): void => {
    const [shown, now] = [lectern.shown.peek(), lectern.live.parts.presentation.peek()];
    if (shown === undefined || shown.page !== now?.page || shown.clause !== undefined) return;
    const [page, frame] = [sheet.getBoundingClientRect(), well.getBoundingClientRect()];
    const onPage = (edge: number): number => ((edge - page.top) / page.height) * GRID;
    const { all, at } = portionIn(shown.leaf, shown);
    const seen = mostInSight(all, at, onPage(frame.top), onPage(frame.bottom));
    if (seen !== at) void lectern.show(shown.page, { y: all[seen]?.[1] ?? 0 });
  };
  const scrolled = (): void => { clearTimeout(timer); timer = setTimeout(lead, RESTED_MS); };
  well.addEventListener("scroll", scrolled);
  return () => { clearTimeout(timer); well.removeEventListener("scroll", scrolled); };
}

export function Sheet({ lectern, shown, points }: { lectern: Lectern; shown: Shown; points: boolean }): JSX.Element {
  const { id, page, clause, y, whole, leaf } = shown;
  const hand = useSignal<Spot | undefined>(undefined);
  const sheet = useRef<HTMLDivElement>(null);
  const point = (spot?: Spot): void => {
    if (spot || hand.peek()) lectern.live.following.point({ presentation: id, page, ...spot });
    hand.value = spot;
  };
  const move = (event: TargetedPointerEvent<HTMLElement>): void => point(points ? spotUnder(event) : undefined);
  useEffect(() => () => point(), [id, page, points]);
  useEffect(() => sheet.current?.parentElement?.scrollTo(0, 0), [id, page]);
  useEffect(() => void sheet.current?.querySelector("[aria-pressed=true], .pr-portion")?.scrollIntoView({ block: "nearest" }), [id, page, clause, y, whole]);
  useEffect(() => (sheet.current?.parentElement ? leadByScrolling(lectern, sheet.current, sheet.current.parentElement) : undefined), []);
  return (
    <div class={points ? "pr-sheet pr-points" : "pr-sheet"} ref={sheet} data-page={page} onPointerDown={move} onPointerMove={move} onPointerLeave={() => point()}>
      <img src={leaf.picture} width={leaf.width} height={leaf.height} alt={say("present.page", { page })} draggable={false} />
      <Marks lectern={lectern} shown={shown} />
      <Hand hand={hand} />
    </div>
  );
}

/** A frame around what the wall shows, and a key over each clause. */
function Marks({ lectern, shown }: { lectern: Lectern; shown: Shown }): JSX.Element {
  const { page, clause, leaf } = shown;
  const { box } = portionIn(leaf, shown);
  return (
    <>
      {clause === undefined && box[3] < GRID && <i class="pr-portion" style={placed(box)} />}
      {leaf.paragraphs.map((paragraph, place) => paragraph.length > 0 && (
        <button
          key={place} type="button" class="pr-clause" style={placed(frameOf(paragraph))} aria-label={textOf(paragraph)} aria-pressed={place === clause}
          onClick={() => void lectern.show(page, place === clause ? { y: box[1] } : { clause: place })}
        />
      ))}
    </>
  );
}

/** Only this is drawn anew while the hand moves. */
function Hand({ hand }: { hand: Signal<Spot | undefined> }): JSX.Element {
  return <Ring spot={hand.value} />;
}
