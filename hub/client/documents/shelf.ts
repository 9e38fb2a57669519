// The documents that this person may read, as /shelf gives them.

import { fetchPatiently } from "../patience.ts";
import type { Brief } from "./brief.ts";

/** Places on a page are counted in this many parts of its width and of its height. */
export const GRID = 4096;

export type Word = readonly [text: string, x: number, y: number, width: number, height: number];
export type Paragraph = readonly Word[];

export interface DocumentFacts {
  readonly id: number;
  /** The agenda item; empty for the session as a whole. */
  readonly item: string;
  readonly kind: string;
  readonly number: string;
  /** The number of its first issued version. */
  readonly first?: number | null;
  readonly day: string | null;
  readonly title: string;
  readonly body: string;
  readonly offline: "always" | "session" | "never";
}

export interface ShelvedVersion {
  readonly id: number;
  readonly number: number;
  readonly pages: number;
  readonly reason: string;
  readonly opened: boolean;
  /** How much differs from the version numbered `against`, and where it begins; null until it is counted. */
  readonly changes?: { readonly against: number; readonly count: number; readonly page: number } | null;
}

export interface ShelvedDocument extends DocumentFacts {
  /** The issued versions, the newest last. */
  readonly versions: readonly ShelvedVersion[];
}

export interface Shelf {
  readonly session: number;
  readonly person: string;
  /** Items of which nothing may be shown: their papers are secret, or the sitting is closed. */
  readonly onPaper: readonly string[];
  readonly documents: readonly ShelvedDocument[];
  /** Why a version that was this person's is gone, by its id. */
  readonly withdrawn?: Readonly<Record<number, string>>;
  /** What every POST must carry as its field `token`. */
  readonly token: string;
}

/** A page such as a map also comes in sharper tiles of one size. "3-1" names the third of the first row. */
export interface TileGrid {
  readonly columns: number;
  readonly rows: number;
}

export interface Version {
  readonly id: number;
  readonly number: number;
  readonly document: DocumentFacts;
  readonly pages: readonly { number: number; width: number; height: number; tiles?: TileGrid; scanned?: boolean }[];
  readonly outline: readonly { title: string; page: number; y: number; level: number }[];
}

/** One place where a version differs from the one issued before it. */
export interface Change {
  readonly fate: "added" | "changed" | "moved" | "removed";
  /** Around the new words; a box without width stands where words were removed. */
  readonly boxes: readonly (readonly [page: number, x: number, y: number, width: number, height: number])[];
  /** The words that only the old version has, counted through each of its pages. */
  readonly gone: readonly (readonly [page: number, index: number])[];
}

/** Where a screen reads from: the hub, or what the device has kept. */
export interface Source {
  shelf(): Promise<Shelf>;
  brief(item: string, language: "vi" | "en"): Promise<Brief>;
  version(id: number): Promise<Version>;
  changes(version: number): Promise<readonly Change[]>;
  picture(version: number, page: number): Promise<Blob>;
  thumbnail(version: number, page: number): Promise<Blob>;
  tile(version: number, page: number, name: string): Promise<Blob>;
  words(version: number, page: number): Promise<readonly Paragraph[]>;
  opened(version: number, token: string): Promise<void>;
}

/** What is told of a withdrawn version to those who had it. */
export interface Withdrawal {
  readonly title: string;
  readonly reason: string;
  /** The newest version that they may read instead. */
  readonly current: Pick<ShelvedVersion, "id" | "number"> | null;
}

/** The hub says that this is not there, or no longer this person's. Other failures may pass. */
export class Gone extends Error {
  readonly withdrawal: Withdrawal | undefined;

  constructor(path?: string, withdrawal?: Withdrawal) {
    super(path);
    this.withdrawal = withdrawal;
  }
}

/** Names the screen's session, because a person may be in several. */
function inSession(path: string): string {
  const session = typeof document === "undefined" ? undefined : document.body?.dataset.served;
  return session ? `${path}${path.includes("?") ? "&" : "?"}session=${session}` : path;
}

/** Asks the hub; a screen whose sign-in has ended is redirected, which counts as `Gone`. */
export async function fetched(path: string, init: RequestInit = {}): Promise<Response> {
  const answer = await fetchPatiently(inSession(path), { redirect: "manual", ...init });
  if (answer.type === "opaqueredirect" || answer.status === 403) throw new Gone(path);
  if (answer.status === 404) throw new Gone(path, await answer.json().then((told) => told.withdrawal, () => undefined));
  if (!answer.ok) throw new Error(`${path}: ${answer.status}`);
  return answer;
}

/** Reads from the hub. One browser may be signed in at both doors, so the screen names its own. */
export function hubSource(door: "seat" | "desk" | "wall"): Source {
  const get = (path: string, init?: RequestInit) => fetched(`/shelf${path}?door=${door}`, init);
  const pageOf = (version: number, page: number) => `/versions/${version}/pages/${page}`;
  return {
    shelf: async () => (await get("")).json(),
    brief: async (item, language) => (await fetched(`/shelf/brief?${new URLSearchParams({ item, language, door })}`)).json(),
    version: async (id) => (await get(`/versions/${id}`)).json(),
    changes: async (version) => (await get(`/versions/${version}/changes`)).json(),
    picture: async (version, page) => (await get(pageOf(version, page))).blob(),
    thumbnail: async (version, page) => (await get(`${pageOf(version, page)}/thumbnail`)).blob(),
    tile: async (version, page, name) => (await get(`${pageOf(version, page)}/tiles/${name}`)).blob(),
    words: async (version, page) => (await get(`${pageOf(version, page)}/words`)).json(),
    opened: async (version, token) => {
      const body = new URLSearchParams({ token });
      await get(`/versions/${version}/opened`, { method: "POST", body });
    },
  };
}
