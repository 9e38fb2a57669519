/** Beside the presenter's page: what the wall shows, how many follow, and what comes next. */

import type { ComponentChildren, JSX } from "preact";
import { useLoaded } from "../documents/loading.ts";
import { hubSource } from "../documents/shelf.ts";
import { CombTally } from "../parts/CombTally.tsx";
import type { PresentationPart } from "../protocol.ts";
import type { Lectern } from "./lectern.ts";
import { WHOLE, portionIn } from "./portions.ts";
import { say } from "./words.ts";

const MOST_NEXT = 3;

interface AsideProps { lectern: Lectern; now: PresentationPart; wall: ComponentChildren; clock: ComponentChildren }

export function Aside({ lectern, now, wall, clock }: AsideProps): JSX.Element {
  return (
    <aside class="pr-side">
      {wall && <section class="pr-wall"><h2>{say("present.wall_shows")}</h2>{wall}</section>}
      {clock && <div class="pr-clock">{clock}</div>}
      <Followers lectern={lectern} />
      <Next lectern={lectern} now={now} />
    </aside>
  );
}

function Followers({ lectern: { live } }: { lectern: Lectern }): JSX.Element | null {
  const { present = 0, absent = 0 } = live.parts.attendance.value ?? {};
  const told = live.following.followers.value;
  if (told === undefined) return null;
  // Somebody with two tablets at two hubs is counted twice.
  const count = Math.min(told, present);
  return (
    <section class="pr-followers">
      <h2>{say("present.followers", { count, present })}</h2>
      <div aria-hidden="true"><CombTally pressed={count} waiting={present - count} absent={absent} /></div>
      <p>{say("present.others", { alone: present - count, absent })}</p>
    </section>
  );
}

function Next({ lectern, now }: { lectern: Lectern; now: PresentationPart }): JSX.Element | null {
  const version = useLoaded(String(now.version), () => hubSource(lectern.door).version(now.version)).value;
  const shown = lectern.shown.value;
  const [, top, , high] = shown ? portionIn(shown.leaf, shown).box : WHOLE;
  const next = version?.outline.filter(({ page, y }) => page > now.page || (page === now.page && y >= top + high)).slice(0, MOST_NEXT) ?? [];
  if (next.length === 0) return null;
  return (
    <section class="pr-next">
      <h2>{say("present.next")}</h2>
      {next.map(({ title, page, y }, place) => <button key={place} type="button" onClick={() => void lectern.show(page, { y })}>{say("present.heading_at", { title, page })}</button>)}
    </section>
  );
}
