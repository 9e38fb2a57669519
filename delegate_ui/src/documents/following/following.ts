/** Whether this tablet follows the presenter, and the turning of its pages while it does. */

import { type ReadonlySignal, type Signal, computed, effect, signal, untracked } from "@preact/signals";
import type { Paragraph } from "../../../../hub/client/documents/shelf.ts";
import type { FollowingWire } from "../../../../hub/client/following.ts";
import { frameOf } from "../../../../hub/client/presenting/clauses.ts";
import { type Print, portionIn } from "../../../../hub/client/presenting/portions.ts";
import { createPrints } from "../../../../hub/client/presenting/presented.ts";
import type { PresentationPart } from "../../../../hub/client/protocol.ts";
import type { Reader } from "../reader.ts";

export interface Following {
  readonly on: ReadonlySignal<boolean>;
  /** The words of the clause that the presenter has enlarged. */
  readonly clause: ReadonlySignal<Paragraph | undefined>;
  begin(): void;
  end(): void;
}

/** What stays in sight above an enlarged clause, in `GRID` parts. */
const ABOVE = 300;
/** All tablets hear of an end at the same moment. */
const SPREAD_MS = 1000;

/** `offered` is the presentation while it can be followed; when it is gone, so is the following, and the page stays. */
export function createFollowing(reader: Reader, wire: FollowingWire, offered: ReadonlySignal<PresentationPart | undefined>): Following {
  const on = signal(false);
  const clause = signal<Paragraph | undefined>(undefined);
  const printOf = createPrints("seat");
  const end = (): void => { on.value = false; };
  const writes = computed(() => reader.plugins.value.some((plugin) => plugin.takesTouch?.()));
  const place = computed(() => (on.value && offered.value ? [offered.value.id, offered.value.page, offered.value.clause, offered.value.y].join() : undefined));
  reader.onHand((did) => did === "scroll" || end());
  writes.subscribe((does) => does && end());
  effect(() => { if (offered.value === undefined) end(); });
  effect(() => (on.value ? wire.follow() : undefined));
  effect(() => {
    const now = place.value === undefined ? undefined : offered.peek();
    return now && untracked(() => goTo(reader, now, printOf(now), clause));
  });
  askAfterwards(reader, computed(() => offered.value?.version));
  return { on, clause, end, begin: () => { makeReady(reader); on.value = true; } };
}

/** Else a page would turn under the pen, and a zoom would cut both ends off the presenter's lines. */
function makeReady(reader: Reader): void {
  for (const plugin of reader.plugins.peek()) plugin.putAway?.();
  reader.act.value = undefined;
  reader.zoom.value = Math.min(1, reader.zoom.peek());
}

/** A presentation also ends because its version was withdrawn: whoever has that open asks at once whether it was. */
function askAfterwards(reader: Reader, presented: ReadonlySignal<number | undefined>): void {
  let before: number | undefined;
  presented.subscribe((now) => {
    if (before !== undefined && before === reader.place.peek()?.version) setTimeout(() => void reader.refresh(), Math.random() * SPREAD_MS);
    before = now;
  });
}

/** Turns at once, and moves to the clause or the wall's portion when its place is known; returns what gives that up. */
function goTo(reader: Reader, now: PresentationPart, coming: Promise<Print>, clause: Signal<Paragraph | undefined>): () => void {
  const { version, page } = now;
  let wanted = true;
  const here = reader.place.value;
  if (here?.version !== version || here.page !== page) reader.show(version, page);
  coming.then((print) => {
    const words = print.paragraphs[now.clause ?? -1];
    if (!wanted) return;
    clause.value = words;
    reader.show(version, page, words?.length ? Math.max(0, frameOf(words)[1] - ABOVE) : portionIn(print, now).box[1]);
  }, () => undefined);
  return () => { wanted = false; clause.value = undefined; };
}
