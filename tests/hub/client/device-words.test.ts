/** A notice about a lost device says what is wrong now before it says what to do. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { cureAfter, troubleWords } from "../../../hub/client/media/device-words.ts";

const device = { id: "a", label: "Tai nghe" };

test("a trouble other than the loss is named before its cure", () => {
  const { what, cure } = troubleWords("microphone", "busy");
  assert.equal(cureAfter("microphone", { device, why: "unplugged" }, "busy"), `${what}. ${cure}`);
  assert.equal(cureAfter("microphone", { device, why: "busy" }, "busy"), cure);
  assert.equal(cureAfter("microphone", { device, why: "unplugged" }, "missing"), troubleWords("microphone", "missing").cure);
});
