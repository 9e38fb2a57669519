import assert from "node:assert/strict";
import { test } from "node:test";
import { citedNameOf, nameOf } from "../../../hub/client/documents/names.ts";
import type { DocumentFacts } from "../../../hub/client/documents/shelf.ts";

const PAPER: DocumentFacts = { id: 1, item: "", kind: "submission", number: "412/TTr-UBND", day: null, title: "Học phí", body: "", offline: "always" };

test("the first version that readers got has no number, whatever drafts came before it", () => {
  assert.equal(nameOf({ ...PAPER, first: 2 }, 2), "Tờ trình 412/TTr-UBND");
  assert.equal(nameOf({ ...PAPER, first: 2 }, 3), "Tờ trình 412/TTr-UBND, lần 3");
  assert.equal(nameOf(PAPER, 2), "Tờ trình 412/TTr-UBND, lần 2");
});

test("a sentence names a paper by its kind and number before its title", () => {
  assert.equal(citedNameOf(PAPER), "Tờ trình 412/TTr-UBND “Học phí”");
  assert.equal(citedNameOf({ ...PAPER, kind: "" }), "“Học phí”");
});
