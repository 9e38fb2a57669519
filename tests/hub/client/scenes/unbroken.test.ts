/** A line of the wall ends between words. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { unbroken } from "../../../../hub/client/scenes/unbroken.ts";

const joined = (text: string): string => unbroken(text).replaceAll("\u00a0", "_");

test("the syllables of a word and of a name stay together", () => {
  assert.equal(joined("Giám đốc Sở Nông nghiệp và Môi trường"), "Giám_đốc Sở Nông_nghiệp và Môi_trường");
  assert.equal(joined("dự án (qua Vinh Phong), năm 2027"), "dự_án (qua Vinh_Phong), năm_2027");
  assert.equal(joined("môi trường".normalize("NFD")), "môi_trường".normalize("NFD"));
});

test("words that overlap make no chain, and nothing else is touched", () => {
  assert.equal(joined("nghị quyết định mức tài chính sách"), "nghị_quyết định_mức tài_chính sách");
  for (const text of ["", " ", "môi, trường", "môi\ntrường", "<b>x</b> "]) assert.equal(unbroken(text), text);
});
