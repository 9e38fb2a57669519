// Fails on every pattern, call and style that a browser of `oldestBrowsers` (package.json) lacks.
import { globSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { ofCode } from "./code.ts";
import { REWRITTEN } from "./older-styles.ts";
import spared from "./spared.json" with { type: "json" };
import { ofStyle } from "./style.ts";
import { lacking } from "./support.ts";

const ROOT = join(import.meta.dirname, "../..");
const styles = globSync(["hub/**/*.css", "*/src/**/*.css", "office/static/*.css", "portal/*/static/*.css"], { cwd: ROOT, exclude: ["hub/static/bundle"] }).map((file) => join(ROOT, file));
const uses = [...ofCode(join(import.meta.dirname, "tsconfig.json")), ...styles.flatMap((file) => ofStyle(file, readFileSync(file, "utf8")))];
for (const { feature, file, line } of uses) {
  const place = relative(ROOT, file);
  if (feature in spared || `${feature} in ${place}` in spared) continue;
  if (REWRITTEN.test(feature) && place.endsWith(".css") && !place.includes("/static/")) continue;
  console.error(`${place}:${line}: ${feature} is not in ${lacking(feature).join(", ")}`);
  process.exitCode = 1;
}
if (process.exitCode) console.error("Do without it, or say in scripts/browsers/spared.json why the page works where it is missing.");
