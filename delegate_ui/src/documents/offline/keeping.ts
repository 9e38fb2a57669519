/** Holds the device's copies to what the live screen's shelf says. */

import { type ReadonlySignal, computed, effect, untracked } from "@preact/signals";
import type { ShelvedVersion } from "../../../../hub/client/documents/shelf.ts";
import { ownName } from "../../people.ts";
import type { Tablet } from "../../tablet.ts";
import { briefPlan, fetchBriefs, isUnplanned, outdateBriefs, planBriefs } from "./briefs.ts";
import { fetchMissing } from "./fetching.ts";
import { install } from "./installing.ts";
import { secretOf } from "./key.ts";
import { LOOK_MS, canKeep, lease, lookAtTime, renew, sessionOver, sessionUntil } from "./lease.ts";
import { LEDGER, type Ledger, versionIn, wantedOf } from "./plan.ts";
import { heardAt, listed } from "./sources.ts";
import { type Vault, asJson, followKey, vault } from "./vault.ts";

const RETURNING = "returning";
const SPREAD_MS = 2000;

export function keepOffline(tablet: Tablet): void {
  const { live, reader } = tablet;
  const address = new URL(location.href);
  if (address.searchParams.has(RETURNING)) {
    address.searchParams.delete(RETURNING);
    history.replaceState(history.state, "", address);
  }
  if (!canKeep()) return;
  void followKey();
  // Only the shelf's own person has a say: another tab may have signed somebody else in.
  const own = computed(() => (vault.value?.secret === secretOf(reader.shelf.value?.person ?? "") ? vault.value : undefined));
  const wanted = computed(() => {
    const [shelf, agenda] = [reader.shelf.value, live.parts.agenda.value];
    return shelf ? wantedOf(shelf, sessionOver.value, agenda?.order, agenda?.under_way) : [];
  });
  const calm = computed(() => reader.online.value && live.parts.vote.value?.stage !== "open");
  dropUnwanted(own, wanted);
  writeLedger(tablet, own);
  fetchWanted(own, wanted, calm);
  keepBriefs(tablet, own, calm);
  hearOfEnds(tablet);
  effect(() => { if (calm.value && reader.shelf.value?.documents.length) untracked(() => void install()); });
}

/** Runs again with each record, so a pack that was on its way goes too. */
function dropUnwanted(own: ReadonlySignal<Vault | undefined>, wanted: ReadonlySignal<readonly ShelvedVersion[]>): void {
  effect(() => {
    const ids = new Set(wanted.value.map(({ id }) => id));
    listed.value = ids;
    void own.value?.names.value;
    own.value?.drop((name) => versionIn(name) !== undefined && !ids.has(versionIn(name) ?? 0)).catch(() => undefined);
  });
}

function writeLedger({ live, reader }: Tablet, own: ReadonlySignal<Vault | undefined>): void {
  const name = computed(() => ownName(live.parts.people.value, live.parts.own.value));
  let last: Promise<unknown> = Promise.resolve();
  effect(() => {
    const [into, shelf, terms] = [own.value, reader.shelf.value, lease.value];
    if (into === undefined || shelf === undefined) return;
    // Not the whole agenda: it may name what a closed sitting deals with.
    const items = reader.items.value.filter(({ id }) => shelf.documents.some(({ item }) => item === id));
    const ledger: Ledger | undefined = terms && {
      shelf: { ...shelf, token: "" }, items, name: name.value,
      heardAt: terms.now + heardAt.peek() - terms.at, keptUntil: terms.now + terms.seconds * 1000, sessionUntil: sessionUntil(terms),
    };
    const write = async (): Promise<void> => {
      if (shelf.documents.length === 0) await into.drop((one) => one === LEDGER);
      else if (ledger) await into.write([[LEDGER, asJson(ledger)]]);
    };
    last = last.then(write).catch(() => undefined);
  });
}

function fetchWanted(own: ReadonlySignal<Vault | undefined>, wanted: ReadonlySignal<readonly ShelvedVersion[]>, calm: ReadonlySignal<boolean>): void {
  // A text, so that a shelf that says the same again interrupts nothing.
  const which = computed(() => wanted.value.map(({ id }) => id).join());
  effect(() => (own.value && calm.value && which.value ? fetchMissing(own.value, wanted.peek()) : undefined));
}

function keepBriefs({ reader }: Tablet, own: ReadonlySignal<Vault | undefined>, calm: ReadonlySignal<boolean>): void {
  effect(() => {
    const [into, shelf] = [own.value, reader.shelf.value];
    const plan = into && shelf ? planBriefs(shelf, sessionOver.value) : new Map();
    briefPlan.value = plan;
    void into?.names.value;
    into?.drop((name) => isUnplanned(plan, name)).catch(() => undefined);
  });
  effect(() => { if (!reader.online.value) outdateBriefs(); });
  // A text, so that a shelf that says the same again interrupts nothing.
  const which = computed(() => [...briefPlan.value.values()].map(({ name }) => name).join());
  effect(() => (own.value && calm.value && which.value ? fetchBriefs(reader.source, own.value) : undefined));
}

/** The end of the sign-in, of the session, and of the time allowed without contact. */
function hearOfEnds({ live, reader }: Tablet): void {
  const keeps = computed(() => vault.value !== undefined);
  const ended = computed(() => live.link.value.ended);
  const closed = computed(() => live.parts.session.value?.stage === "closed");
  effect(() => { if (keeps.value && ended.value) untracked(() => void reader.refresh()); });
  effect(() => {
    if (!closed.value || !reader.online.value || !lease.value?.sessionSeconds) return undefined;
    const timer = setTimeout(renew, Math.random() * SPREAD_MS);
    return () => clearTimeout(timer);
  });
  effect(() => {
    const timer = keeps.value ? setInterval(lookAtTime, LOOK_MS) : undefined;
    return () => clearInterval(timer);
  });
}
