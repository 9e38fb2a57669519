// What the oldest browsers that the build names can do, by MDN's tables.
import type { CompatData, Identifier, SimpleSupportStatement } from "@mdn/browser-compat-data";
import { createRequire } from "node:module";
import project from "../../package.json" with { type: "json" };

const tables = createRequire(import.meta.url)("@mdn/browser-compat-data") as CompatData;
const { chrome, firefox, safari } = project.oldestBrowsers;
const OLDEST = [["chrome", chrome], ["chrome_android", chrome], ["firefox", firefox], ["safari", safari], ["safari_ios", safari]] as const;

/** A feature, by its path in the tables, and where it is used. */
export interface Use {
  readonly feature: string;
  readonly file: string;
  readonly line: number;
}

export function entry(feature: string): Identifier | undefined {
  return feature.split(".").reduce<Identifier | undefined>((at, name) => at?.[name], tables as unknown as Identifier);
}

function reached(since: string | false | undefined, version: string): boolean {
  return typeof since === "string" && since.replace("≤", "").localeCompare(version, "en", { numeric: true }) <= 0;
}

function serves(one: SimpleSupportStatement, version: string, prefixed: boolean): boolean {
  if (one.flags || one.alternative_name || (one.prefix && !prefixed)) return false;
  return reached(one.version_added, version) && !reached(one.version_removed, version);
}

/** The browsers that lack a feature; `prefixed`: it is also written with the makers' prefixes. */
export function lacking(feature: string, prefixed = false): string[] {
  const support = entry(feature)?.__compat?.support;
  if (support === undefined) return [];
  return OLDEST.filter(([name, version]) => ![support[name] ?? []].flat().some((one) => serves(one, version, prefixed)))
    .map((browser) => browser.join(" "));
}
