/** Tells the reader what the meeting does. */

import { type ReadonlySignal, computed, effect, untracked } from "@preact/signals";
import { GRID } from "../../../hub/client/documents/shelf.ts";
import { inPrivate, sittingAtHand } from "../page.ts";
import type { Tablet } from "../tablet.ts";
import { readAhead } from "./ahead.ts";
import { showsBallot, watchBallotReading } from "./ballot-reading.ts";
import type { Reader } from "./reader.ts";
import { loadScript } from "./reflow/loading.ts";
import { listenToShelf } from "./shelf-changes.ts";
import { hasDocuments, hidesSitting, isReading, openedUnder, toReader } from "./showing.ts";
import { toolsOf } from "./tools.ts";
import { guardVotes } from "./vote-guard.ts";

const POLL_MS = 15_000;
/** All tablets hear of a new item at the same moment. */
const SPREAD_MS = 1000;
const WITHOUT_SHELF: ReadonlySet<string> = new Set(["observer", "room_operator", "technician"]);

export function readInSitting(tablet: Tablet): void {
  const { live, reader, fresh } = tablet;
  const { agenda } = live.parts;
  effect(() => { reader.covered.value = showsBallot(tablet); });
  effect(() => { reader.online.value = fresh.value; });
  effect(() => {
    const { order = [], items = {} } = agenda.value ?? {};
    reader.items.value = order.map((id, index) => ({ id, number: index + 1, title: items[id]?.title ?? "" }));
  });
  reader.busy.subscribe((busy) => busy && toReader(tablet));
  computed(() => agenda.value && reader.version.value?.id).subscribe(() => { openedUnder.value = agenda.peek()?.under_way; });
  watchBallotReading(tablet);
  withhold(tablet);
  poll(tablet);
  hush(tablet);
  readAhead(reader, computed(() => agenda.value?.under_way));
  // Before it is needed, since the network may be gone by then. A failure is tried again with the first page.
  effect(() => { if (hasDocuments(tablet) && !reader.covered.value) loadScript().catch(() => undefined); });
  guardVotes(reader.covered, () => hidesSitting(tablet));
  openAskedItem(tablet);
  keepInAddress(reader, computed(() => (tablet.view.value.is === "item" ? tablet.view.value.id : undefined)));
}

/** An address may name any item, so the view is left again if the agenda has no such one. */
function openAskedItem({ live, view }: Tablet): void {
  const id = itemInAddress();
  if (id === undefined) return;
  view.value = { is: "item", id };
  effect(() => {
    const agenda = live.parts.agenda.value;
    if (agenda && !agenda.order.includes(id) && view.value.is === "item" && view.value.id === id) view.value = { is: "now" };
  });
}

/** Whoever is shut out of a closed sitting no longer sees its item, so the last one known counts. */
function withhold({ live, reader }: Tablet): void {
  const { session, agenda } = live.parts;
  let last: string | undefined;
  effect(() => {
    const hidden = session.value?.hidden === true;
    const inGroup = session.value?.rooms[live.welcome.value?.room ?? "hall"]?.kind === "group";
    if (!hidden) last = inGroup ? undefined : agenda.value?.under_way;
    reader.closedItem.value = hidden || inPrivate(session.value) ? last : undefined;
  });
}

/** Ask for the shelf when the hub says that it has changed, and regularly in case that word is lost. Not during a vote. */
function poll({ live, reader }: Tablet): void {
  const { agenda, own } = live.parts;
  const reads = computed(() => own.value?.roles.some((role) => !WITHOUT_SHELF.has(role)) === true);
  const underWay = computed(() => agenda.value?.under_way);
  effect(() => {
    void [underWay.value, reader.closedItem.value];
    if (!reads.value || !reader.online.value || reader.covered.value) return undefined;
    const ask = (): void => {
      void reader.refresh();
      timer = setTimeout(ask, POLL_MS * (0.75 + Math.random() / 2));
    };
    let timer = setTimeout(ask, reader.shelf.peek() ? Math.random() * SPREAD_MS : 0);
    return () => clearTimeout(timer);
  });
  effect(() => {
    if (!reads.value || !reader.online.value) return undefined;
    const changed = (): void => { if (!reader.covered.peek()) void reader.refresh(); };
    return untracked(() => listenToShelf(() => live.hubNow(), changed));
  });
}

/** The voice ends when I am called or leave the page, and when a sitting opens that it was not asked about. */
function hush(tablet: Tablet): void {
  const { session, own } = tablet.live.parts;
  const { aloud } = toolsOf(tablet.reader);
  effect(() => { aloud.asksFirst.value = session.value === undefined || sittingAtHand(session.value, undefined)?.stage === "open"; });
  aloud.asksFirst.subscribe((runs) => runs && aloud.stop());
  const quiet = computed(() => own.value?.speaking === true || !isReading(tablet) || session.value?.hidden === true || tablet.live.link.value.ended !== undefined);
  quiet.subscribe((is) => is && aloud.stop());
}

let unwritten: URL | undefined;

/** The page's address with the reader's place, which reaches the address bar a moment later. */
export function currentAddress(): URL {
  return new URL(unwritten ?? location.href);
}

export function itemInAddress(): string | undefined {
  return new URLSearchParams(location.search).get("item") || undefined;
}

/**
 * `?version=ID&page=N&y=N` opens the reader. The address follows it and the open `item`, so that a reload or a change
 * of room keeps the page.
 */
export function keepInAddress(reader: Reader, item: ReadonlySignal<string | undefined>): void {
  const asked = new URLSearchParams(location.search);
  const y = Math.min(GRID, Math.max(0, Number(asked.get("y")) || 0));
  if (/^\d{1,9}$/u.test(asked.get("version") ?? "")) reader.open(Number(asked.get("version")), Number(asked.get("page")) || undefined, y);
  const version = computed(() => reader.place.value?.version);
  effect(() => {
    const address = new URL(location.href);
    const page = version.value && reader.page.value;
    if (String(version.value) !== asked.get("version") || String(page) !== asked.get("page")) address.searchParams.delete("y");
    for (const [name, value] of Object.entries({ item: item.value, version: version.value, page })) {
      if (value === undefined) address.searchParams.delete(name);
      else address.searchParams.set(name, String(value));
    }
    // Safari refuses more than three a second.
    unwritten = address;
    const timer = setTimeout(() => {
      unwritten = undefined;
      if (address.href !== location.href) history.replaceState(history.state, "", address);
    }, 400);
    return () => clearTimeout(timer);
  });
}
