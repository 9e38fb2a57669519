// The notes and the wording of a body's meeting.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as answered } from "node:timers/promises";
import { signal } from "@preact/signals";
import { createNotebook } from "../../chair_console/src/body/notebook.ts";
import type { Outcome } from "../../hub/client/asks.ts";
import type { Live } from "../../hub/client/live.ts";
import type { WriteNote } from "../../hub/client/protocol.ts";
import { rewordingFor } from "../../hub/client/wording.ts";

function desk(outcome: Outcome, typing = false) {
  const sent: WriteNote[] = [];
  const kept = new Map<string, string | undefined>();
  const parts = {
    session: signal({ sittings: { B1: { closed: false } } }),
    agenda: signal({ under_way: "1" }),
    floor: signal({ speech: { person: "A2" } }),
    notes: signal({ notes: { 7: { id: "7", version: 9 } } }),
  };
  const ask = async (command: WriteNote): Promise<Outcome> => {
    sent.push(command);
    return outcome;
  };
  const live = { parts, ask, fresh: () => true, welcome: signal({ session: 2, person: "A1" }) } as unknown as Live;
  const notebook = createNotebook(live, () => typing, {
    get: (key) => kept.get(key) ?? null,
    set: (key, value) => void kept.set(key, value),
  });
  return { notebook, parts, sent, kept };
}

test("a note keeps its speaker when the next is called in mid-sentence, and leaves the browser once recorded", async () => {
  const { notebook, parts, sent, kept } = desk({ is: "recorded", number: 8, at: 0 }, true);
  notebook.change({ text: "Đề nghị" });
  parts.floor.value = { speech: { person: "A3" } };
  notebook.change({ text: "Đề nghị làm rõ" });
  notebook.save();
  await answered();
  assert.deepEqual(
    sent.map(({ speaker, text }) => [speaker, text]),
    [["A2", "Đề nghị làm rõ"]],
  );
  assert.equal(notebook.draft.value.speaker, "A3");
  assert.deepEqual([...kept.values()], [undefined]);
});

test("a refused correction is kept, and can be made again on the newer version", async () => {
  const { notebook, sent } = desk({ is: "refused", reason: "changed_meanwhile", values: {} });
  notebook.edit({ id: "7", version: 7, kind: "note", text: "Cũ" });
  notebook.change({ text: "Mới" });
  notebook.save();
  await answered();
  const [refused] = notebook.unsent.value;
  assert.ok(refused?.refusal);
  notebook.correct(refused);
  assert.deepEqual([sent.length, notebook.draft.value.text, notebook.draft.value.version], [1, "Mới", 9]);
});

test("a note typed in closed sitting is not sent into the open record", () => {
  const { notebook, parts, sent } = desk({ is: "recorded", number: 8, at: 0 });
  parts.session.value = { sittings: { B1: { closed: true } } };
  notebook.change({ text: "Việc kín" });
  parts.session.value = { sittings: { B1: { closed: false } } };
  notebook.save();
  assert.deepEqual(sent, []);
  assert.ok(notebook.unsent.value[0]?.refusal);
});

test("terms change with the body, but placeholders and citations do not", () => {
  const standing = rewordingFor({ bodies: [{ kind: "standing", unit: 1, name: "" }] });
  const other = rewordingFor({});
  assert.equal(standing("vi", "", "Bế mạc kỳ họp"), "Kết thúc phiên họp");
  assert.equal(
    other("vi", "", "Chủ tọa mời đại biểu. Tổ đại biểu dự kỳ họp"),
    "Chủ trì mời thành viên. Tổ đại biểu dự cuộc họp",
  );
  assert.equal(
    other("en", "", "{count:delegate|delegates} shall leave the sitting {sitting}"),
    "{count:member|members} shall leave the meeting {sitting}",
  );
  assert.equal(other("vi", "words.citation.undo", "Nội quy kỳ họp"), "Nội quy kỳ họp");
});
