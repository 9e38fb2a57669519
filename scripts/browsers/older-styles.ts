// Writes beside newer styles what older browsers understand; newer ones go by the original.
import hasPseudo from "css-has-pseudo";
import type { Plugin } from "esbuild";
import { readFileSync } from "node:fs";
import postcss, { type Root } from "postcss";

/** What may therefore stand in the screens' styles. `:has()` also needs `hub/client/older.ts`. */
export const REWRITTEN = /^css\.(selectors\.has|properties\.[\w-]+\.safe)$/u;

function withoutSafe(root: Root): void {
  root.walkDecls(/^(align|justify|place)-/u, (one) => {
    if (/\bsafe /u.test(one.value)) one.cloneBefore({ value: one.value.replaceAll(/\bsafe /gu, "") });
  });
}

export async function forOlder(style: string, from: string): Promise<string> {
  return (await postcss([hasPseudo(), withoutSafe]).process(style, { from })).css;
}

export const olderStyles: Plugin = {
  name: "older-styles",
  setup(build) {
    build.onLoad({ filter: /\.css$/ }, async ({ path }) => ({ contents: await forOlder(readFileSync(path, "utf8"), path), loader: "css" }));
  },
};
