/** Where the reader gets its pages once there are copies: on the live screen, and on the offline page. */

import { signal } from "@preact/signals";
import { type Change, Gone, type Paragraph, type Shelf, type Source, type Version } from "../../../../hub/client/documents/shelf.ts";
import { plainStorage } from "../notes/storage.ts";
import { briefPlan, fetchBrief, isUnplanned, keptBrief, planBriefs } from "./briefs.ts";
import { lent, secretOf } from "./key.ts";
import { canKeep, lease, renew } from "./lease.ts";
import { hasSealedOutbox } from "./note-storage.ts";
import { LEDGER, type Ledger, keptShelf, versionIn } from "./plan.ts";
import { asJson, followKey, vault } from "./vault.ts";

const RENEW_MS = 600_000;

/** A copy is shown only if the shelf at hand lists it: an address may name a version that was withdrawn since. */
export const listed = signal<ReadonlySet<number>>(new Set());
/** When the hub last gave the shelf, by the device's clock. */
export const heardAt = signal(0);
/** What the offline page shows. */
export const ledger = signal<Ledger | undefined>(undefined);

type Pages = Omit<Source, "shelf" | "brief" | "opened">;

function keptOr(other: Pages): Pages {
  const from = (version: number) => (listed.peek().has(version) ? vault.peek() : undefined);
  const json = <T>(version: number, name: string) => from(version)?.json<T>(`${version}/${name}`).catch(() => undefined);
  const picture = (version: number, name: string) =>
    from(version)?.read(`${version}/${name}`).then((bytes) => bytes && new Blob([bytes], { type: "image/webp" }), () => undefined);
  return {
    version: (id) => orElse(json<Version>(id, "version"), () => other.version(id)),
    changes: (id) => orElse<readonly Change[]>(json(id, "changes"), () => other.changes(id)),
    words: (id, page) => orElse<readonly Paragraph[]>(json(id, `${page}/words`), () => other.words(id, page)),
    picture: (id, page) => orElse(picture(id, `${page}/picture`), () => other.picture(id, page)),
    thumbnail: (id, page) => orElse(picture(id, `${page}/thumbnail`), () => other.thumbnail(id, page)),
    tile: (id, page, name) => orElse(picture(id, `${page}/tiles/${name}`), () => other.tile(id, page, name)),
  };
}

/** Without a copy the request leaves at once. After an `await` it would wait for the screen to be drawn. */
function orElse<T>(kept: Promise<T | undefined> | undefined, ask: () => Promise<T>): Promise<T> {
  return kept ? kept.then((value) => value ?? ask()) : ask();
}

/** For the hub to hear of later. */
async function noteOpened(version: number): Promise<void> {
  if (listed.peek().has(version)) await vault.peek()?.write([[`${version}/opened`, asJson(true)]]);
}

async function tellOpened(hub: Source, token: string): Promise<void> {
  const own = vault.peek();
  for (const name of [...(own?.names.peek() ?? [])].filter((one) => one.endsWith("/opened"))) {
    await hub.opened(versionIn(name) ?? 0, token);
    await own?.drop((one) => one === name);
  }
}

/** A missing key is waited for: the notes need it as soon as the shelf says whose they are. */
async function keepLease({ person, session, documents }: Shelf): Promise<void> {
  const missing = secretOf(person) === undefined;
  const needed = documents.length > 0 || (missing && (lent() !== undefined || (await hasSealedOutbox(plainStorage(), person))));
  const own = lease.peek();
  if (needed && missing) await renew();
  else if (needed && (own?.session !== session || Math.abs(Date.now() - own.at) > RENEW_MS)) void renew();
}

/** The live screen's source: the shelf is always the hub's, and pages come from the device where it has them. */
export function withCopies(hub: Source): Source {
  return {
    ...keptOr(hub),
    brief: (item, language) => fetchBrief(hub, vault.peek(), item, language).catch(async (error) => {
      const copy = await keptBrief(vault.peek(), item);
      // An empty copy would pass a failure off as an empty brief.
      return copy?.parts.length ? copy : Promise.reject(error);
    }),
    async shelf() {
      if (!canKeep()) return hub.shelf();
      // With a refusal the hub takes the key back.
      const shelf = await hub.shelf().catch((error) => followKey().then(() => Promise.reject(error)));
      heardAt.value = Date.now();
      await keepLease(shelf);
      void followKey().then(() => tellOpened(hub, shelf.token)).catch(() => undefined);
      return shelf;
    },
    opened: (version, token) => hub.opened(version, token).catch((error) => noteOpened(version).then(() => Promise.reject(error))),
  };
}

const NOTHING: Shelf = { session: 0, person: "", onPaper: [], documents: [], token: "" };

async function keptNow(): Promise<Shelf> {
  const own = await followKey();
  const known = await own?.json<Ledger>(LEDGER);
  const shelf = own && known ? keptShelf(known.shelf, own.names.peek(), Date.now() >= known.sessionUntil) : NOTHING;
  const ids = new Set(shelf.documents.flatMap(({ versions }) => versions.map(({ id }) => id)));
  listed.value = ids;
  ledger.value = known;
  briefPlan.value = planBriefs(known?.shelf ?? NOTHING, Date.now() >= (known?.sessionUntil ?? 0));
  if (known) await own?.drop((name) => isUnplanned(briefPlan.peek(), name) || (versionIn(name) !== undefined && !ids.has(versionIn(name) ?? 0)));
  return shelf;
}

/** The offline page's source. Each shelf applies the time limits anew. */
export function copiesAlone(): Source {
  const none = (): Promise<never> => Promise.reject(new Gone("not kept"));
  return {
    ...keptOr({ version: none, changes: none, picture: none, thumbnail: none, tile: none, words: none }),
    shelf: () => keptNow().catch(() => NOTHING),
    brief: async (item) => (await keptBrief(vault.peek(), item)) ?? none(),
    opened: noteOpened,
  };
}
