/** Loads the script that cuts pages into blocks, and remembers the blocks of each picture. */

import type { Source } from "../../../../hub/client/documents/shelf.ts";
import type { Block } from "./blocks.ts";
import type * as Script from "./main.ts";

/** The address of main.ts, which the build fills in. */
declare const REFLOW_SCRIPT: string;

let script: Promise<typeof Script> | undefined;
let failures = 0;
/** Keyed by the picture, so that blocks are forgotten with a page that is withdrawn. */
const known = new WeakMap<Blob, readonly Block[]>();

export function loadScript(): Promise<typeof Script> {
  // A browser remembers that an address failed, so each further attempt has its own.
  script ??= import(failures === 0 ? REFLOW_SCRIPT : `${REFLOW_SCRIPT}?attempt=${failures}`).catch((error: unknown) => {
    failures += 1;
    script = undefined;
    throw error;
  });
  return script;
}

export async function loadBlocks(source: Source, version: number, page: number): Promise<readonly Block[]> {
  const [{ cutPage }, picture, paragraphs] = await Promise.all([
    loadScript(),
    source.picture(version, page),
    source.words(version, page),
  ]);
  const blocks = known.get(picture) ?? (await cutPage(picture, paragraphs));
  known.set(picture, blocks);
  return blocks;
}
