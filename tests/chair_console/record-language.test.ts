/** What an English desk suggests for the record is Vietnamese. */

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { adopting } from "../../chair_console/src/agenda-vote.ts";
import { boardVote } from "../../chair_console/src/committee.ts";
import { usualTitle } from "../../chair_console/src/persons.ts";
import { say } from "../../chair_console/src/words.ts";
import { language } from "../../hub/client/theme.ts";
import { moment } from "./moments.ts";

const titles = (): string[] => [
  adopting().title,
  boardVote(moment({}), ["A2"], "2").title,
  usualTitle("confidence_vote", undefined),
];

test("suggested titles do not follow the screen's language", (context) => {
  const vietnamese = titles();
  context.after(() => {
    language.value = "vi";
  });
  language.value = "en";
  assert.deepEqual(titles(), vietnamese);
  assert.equal(say("desk.finish_item"), "Finish this item");
});

test("no command takes a text straight from the screen's words", () => {
  const folder = new URL("../../chair_console/src/", import.meta.url);
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((name) => /\.tsx?$/u.test(name));
  const worded = /(?:do: "\w+"|prepares\(\{)[^{}]*\b(?:title|reason|text): (?:\w+ \|\| )?say\w*\(/u;
  assert.deepEqual(
    files.filter((name) => worded.test(readFileSync(new URL(name, folder), "utf8"))),
    [],
  );
});
