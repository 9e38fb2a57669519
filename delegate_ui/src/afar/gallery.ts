/** The gallery page by page: whoever is on the stage stays, and so does my own picture. Pure. */

const TILES = 6;
/** A page never asks for more small pictures than a screen has places for. */
const MOST_FACES = 5;

export interface GalleryPage {
  readonly faces: readonly string[];
  readonly page: number;
  readonly pages: number;
}

/** `staying` tiles are on every page. Pages count from 0; one that is gone gives way to the last. */
export function galleryPage(everybody: readonly string[], staying: number, wanted: number): GalleryPage {
  const size = Math.min(MOST_FACES, TILES - staying);
  const pages = Math.max(1, Math.ceil(everybody.length / size));
  const page = Math.min(wanted, pages - 1);
  return { faces: everybody.slice(page * size, (page + 1) * size), page, pages };
}
