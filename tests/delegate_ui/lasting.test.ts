import assert from "node:assert/strict";
import { test } from "node:test";
import { mayBeCleared } from "../../delegate_ui/src/documents/offline/lasting.ts";

function inBrowser(vendor: string, installed: boolean): boolean {
  Object.defineProperty(navigator, "vendor", { value: vendor, configurable: true });
  Object.assign(globalThis, { matchMedia: () => ({ matches: installed }) });
  return mayBeCleared();
}

test("only a tab of WebKit may lose its unsent notes", () => {
  assert.equal(inBrowser("Apple Computer, Inc.", false), true);
  assert.equal(inBrowser("Apple Computer, Inc.", true), false);
  assert.equal(inBrowser("Google Inc.", false), false);
});
