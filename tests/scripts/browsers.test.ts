// The check finds what the oldest browsers lack, and nothing that merely has the same name.
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { ofCode } from "../../scripts/browsers/code.ts";
import { forOlder } from "../../scripts/browsers/older-styles.ts";
import { ofStyle } from "../../scripts/browsers/style.ts";
import type { Use } from "../../scripts/browsers/support.ts";

const found = (lines: string[], uses: Use[]): string[] => lines.filter((_, at) => uses.some(({ line }) => line === at + 1));

test("patterns and calls", (t) => {
  const newer = [
    "/(?<=a)b/u;", "/[a]/v;", "new RegExp(`(?<!${1})`);", "[1].toSorted();", "([1] as readonly number[]).findLast(Boolean);",
    "(had) => had.findLast(Boolean);", "Object.groupBy([], String);", "AbortSignal.timeout(1);", "requestIdleCallback(() => 1);", "document.body.showPopover();",
    "new Set().values().map(String);", "new Intl.Segmenter();", "new OffscreenCanvas(1, 1);", "document.querySelector('a:has(b)');",
  ];
  const lines = [...newer, "/(?<name>a)(?=b)/u;", "[1].at(-1);", "({ toSorted: 1 }).toSorted;"];
  const folder = mkdtempSync(join(tmpdir(), "browsers-"));
  t.after(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "tsconfig.json"), JSON.stringify({ compilerOptions: { lib: ["ESNext", "DOM"] } }));
  writeFileSync(join(folder, "page.ts"), lines.join("\n"));
  assert.deepEqual(found(lines, ofCode(join(folder, "tsconfig.json"))), newer);
});

test("styles, unless there is a way out", () => {
  const newer = [
    "a:has(b) { top: 0 }", "a { height: 1dvh }", "a { --ink: color-mix(in srgb, red, blue) }", "@container (min-width: 1px) { }",
    "a { grid-template-rows: subgrid }", "a { user-select: none }", "a { top: 0; top: calc(1dvh - var(--a)) }",
  ];
  const lines = [...newer, "a { height: 1vh; height: 1dvh }", "@supports (top: 1dvh) { a { top: 1dvh } }", "a { -webkit-user-select: none; user-select: none }"];
  assert.deepEqual(found(lines, ofStyle("page.css", lines.join("\n"))), newer);
});

test("the build writes what older browsers understand beside the original", async () => {
  const written = await forOlder("a:has(b) { align-content: safe center }", "page.css");
  assert.match(written, /csstools-has.*a:has\(b\) \{ align-content: center; align-content: safe center/su);
});
