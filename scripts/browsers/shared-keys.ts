/** Bundles each English catalogue without its keys, which the Vietnamese one has too far away for gzip to find. */

import { readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import type { Plugin } from "esbuild";

const read = (path: string): Record<string, string> => JSON.parse(readFileSync(path, "utf8")) as Record<string, string>;

export const sharedKeys: Plugin = {
  name: "shared-keys",
  setup(build) {
    // esbuild reads this filter as a Go expression, which has no flags.
    build.onLoad({ filter: new RegExp(String.raw`catalogue[\\/]en[\\/]\w+\.json$`) }, ({ path }) => {
      const vietnamese = `../vi/${basename(path)}`;
      const english = read(path);
      const texts = Object.keys(read(join(dirname(path), vietnamese))).map((key) => english[key]);
      if (texts.includes(undefined)) throw new Error(`${path} lacks a key of its Vietnamese catalogue.`);
      const contents = `import vi from "${vietnamese}" with { type: "json" };
        const texts = ${JSON.stringify(texts)};
        export default Object.fromEntries(Object.keys(vi).map((key, index) => [key, texts[index]]));`;
      return { contents, loader: "js" };
    });
  },
};
