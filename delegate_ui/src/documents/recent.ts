/** Keeps the pages last asked for in memory, so that turning back costs nothing and a short outage is not felt. */

import type { Source } from "../../../hub/client/documents/shelf.ts";

/** At about 150, 5, 50 and 100 kB each, some 30 MB in all, whatever the shelf holds. */
export const KEPT = { picture: 64, thumbnail: 200, words: 300, tile: 48 } as const;

export interface RecentSource extends Source {
  holdsWords(version: number, page: number): boolean;
  /** Drops all that is held of versions for which `kept` is false. */
  keepOnly(kept: (version: number) => boolean): void;
}

function recent<T>(limit: number, load: (version: number, page: number, part: string) => Promise<T>) {
  const held = new Map<string, { version: number; value: Promise<T>; there: boolean }>();
  // Only what has come makes room for itself: failures must not push out what can still be read.
  const makeRoom = (): void => {
    const there = [...held].filter(([, entry]) => entry.there);
    for (const [key] of there.slice(0, -limit)) held.delete(key);
  };
  const get = (version: number, page: number, part = ""): Promise<T> => {
    const key = `${version}/${page}/${part}`;
    const entry = held.get(key) ?? { version, value: load(version, page, part), there: false };
    held.delete(key);
    held.set(key, entry);
    if (!entry.there) entry.value.then(() => { entry.there = true; makeRoom(); }, () => held.get(key) === entry && held.delete(key));
    return entry.value;
  };
  return { held, get };
}

export function keepingRecent(source: Source): RecentSource {
  const versions = recent(KEPT.picture, (id) => source.version(id));
  const changes = recent(KEPT.picture, (id) => source.changes(id));
  const pictures = recent(KEPT.picture, (version, page) => source.picture(version, page));
  const thumbnails = recent(KEPT.thumbnail, (version, page) => source.thumbnail(version, page));
  const tiles = recent(KEPT.tile, (version, page, name) => source.tile(version, page, name));
  const words = recent(KEPT.words, (version, page) => source.words(version, page));
  return {
    shelf: () => source.shelf(),
    brief: (item, language) => source.brief(item, language),
    opened: (version, token) => source.opened(version, token),
    version: (id) => versions.get(id, 0),
    changes: (id) => changes.get(id, 0),
    picture: pictures.get,
    thumbnail: thumbnails.get,
    tile: tiles.get,
    words: words.get,
    holdsWords: (version, page) => words.held.get(`${version}/${page}/`)?.there === true,
    keepOnly(kept) {
      for (const { held } of [versions, changes, pictures, thumbnails, tiles, words]) {
        for (const [key, { version }] of held) if (!kept(version)) held.delete(key);
      }
    },
  };
}
