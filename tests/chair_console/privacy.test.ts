// After a closed time the gold key says what it would make public; in one it calls nobody who is shut out.
import assert from "node:assert/strict";
import { test } from "node:test";
import { nextAct } from "../../chair_console/src/next-act.ts";
import { warily } from "../../chair_console/src/privacy.ts";
import { agenda, floor, item, moment, request, vote } from "./moments.ts";

test("a vote that the wall does not know of is opened by holding, and declared with a word", () => {
  const [prepared, closed] = [vote("prepared"), vote("closed", { tally: { in_favour: 3, against: 0, abstain: 0, not_voted: 0 } })];
  const unknown = nextAct(moment({ vote: prepared, wall: { hidden: false } }));
  assert.deepEqual([unknown?.mode, unknown?.bold], ["allowed", ["desk.makes_public"]]);
  for (const wall of [{ hidden: true }, { hidden: false, vote: prepared.id }]) {
    assert.deepEqual(nextAct(moment({ vote: prepared, wall })), nextAct(moment({ vote: prepared })));
  }
  assert.deepEqual(nextAct(moment({ vote: closed, wall: { hidden: false } }))?.bold, ["desk.result_stays_private"]);
});

test("whoever is shut out keeps their place and is not called", () => {
  const [afar, here] = [{ ...request("7", "A2"), shut_out: true }, request("8", "A3")];
  const next = nextAct(moment({ floor: floor([afar, here]) }));
  assert.deepEqual([next?.act, next?.number], ["floor:8", 1]);
  assert.equal(nextAct(moment({ floor: floor([afar]) }))?.act.startsWith("start:"), true);
});

test("any other key asks before it makes an item or a summary public; the gold key has warned already", () => {
  const summary = { id: "9", room: "t1", item: "1", points: ["Mật"], opinions: 1, speakers: [], at: 5 };
  const groups = { rooms: {}, order: [], summaries: { 9: summary }, summaries_order: ["9"] };
  const known = { agenda: agenda([item("1")]), groups };
  const kept = moment({ ...known, wall: { hidden: false, agenda: agenda([item("1", { title: "Nội dung họp kín" })]) } });
  for (const command of [{ do: "StartItem", item: "1" }, { do: "ShowScene", kind: "summary", summary: "9" }] as const) {
    const does = warily(kept, { command });
    assert.deepEqual("open" in does && does.open.is === "ask" && does.open.asking.run(""), command);
    for (const wall of [{ hidden: true }, { hidden: false, ...known }]) assert.deepEqual(warily(moment({ ...known, wall }), { command }), { command });
  }
  const unknown = moment({ vote: vote("prepared"), wall: { hidden: false } });
  const gold = nextAct(unknown)!.does!;
  assert.equal(warily(unknown, gold), gold);
});
