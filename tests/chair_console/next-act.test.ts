// The one sensible next act: what the gold key says, on whom, and whether it is time.
import assert from "node:assert/strict";
import { test } from "node:test";
import { starts } from "../../chair_console/src/act.ts";
import { nextAct } from "../../chair_console/src/next-act.ts";
import type { Facts } from "../../chair_console/src/facts.ts";
import type { Command } from "../../hub/client/protocol.ts";
import { consequences, waysOn } from "../../chair_console/src/ways-on.ts";
import { DESK, MINUTE, NINE, SECOND, agenda, ahead, floor, item, moment, request, session, sitting, speech, vote } from "./moments.ts";

function command(f: Facts): Command | undefined {
  const does = nextAct(f)?.does;
  if (does === undefined) return undefined;
  if ("command" in does) return does.command;
  return "open" in does && does.open.is === "ask" ? does.open.asking.run("vì") : undefined;
}

test("a sitting is opened by its name, at once with a quorum, by holding without one", () => {
  const planned = moment({ session: session("planned") });
  assert.equal(nextAct(planned)?.mode, "now");
  assert.equal(nextAct(planned)?.label, "Phiên sáng");
  assert.deepEqual(command(planned), { do: "OpenSitting", sitting: "B1" });
  const few = moment({ session: session("planned"), attendance: { ...planned.attendance!, present: 2, quorate: false } });
  assert.equal(nextAct(few)?.mode, "allowed");
  assert.deepEqual(nextAct(few)?.bold, ["desk.quorum_missing", { missing: 2 }]);
});

test("without the hub, or while it can't record, nothing is next but to go on by word", () => {
  const cut = moment({ session: session("planned"), fresh: false });
  assert.deepEqual([nextAct(cut)?.mode, nextAct(cut)?.reason, nextAct(cut)?.why], ["locked", ["desk.opens_with_link"], { reason: "stale" }]);
  const full = moment({ session: session("planned"), fresh: false, rests: "disk_full" });
  assert.deepEqual([nextAct(full)?.reason, nextAct(full)?.why], [["desk.opens_with_record"], { reason: "disk_full" }]);
});

test("long before its time a sitting is not opened by one touch", () => {
  const early = moment({ session: session("planned"), now: NINE - 120 * MINUTE });
  assert.equal(nextAct(early)?.mode, "allowed");
  assert.deepEqual(nextAct(early)?.small, ["desk.planned_for", { time: "08:00" }]);
});

test("another day's sitting says so: perhaps it is the clock that is wrong", () => {
  for (const [now, today] of [[NINE - 24 * 60 * MINUTE, "07/12/2026"], [NINE + 24 * 60 * MINUTE, "09/12/2026"]] as const) {
    const other = moment({ session: session("planned"), now });
    assert.equal(nextAct(other)?.mode, "allowed");
    assert.deepEqual(nextAct(other)?.small, ["desk.planned_day", { day: "08/12/2026", today }]);
  }
});

test("a break ends by itself for nobody: resuming is due at its time", () => {
  const broken = session("suspended", { sittings: { B1: sitting({ stage: "suspended", resumes_at: NINE + MINUTE }) } });
  assert.equal(nextAct(moment({ session: broken }))?.mode, "allowed");
  assert.equal(nextAct(moment({ session: broken, now: NINE + MINUTE }))?.mode, "now");
});

test("nobody speaks: the first who waits is called by name", () => {
  const f = moment({ floor: floor([request("r1", "A3"), request("r2", "A4")]) });
  assert.deepEqual([nextAct(f)?.label, nextAct(f)?.number, nextAct(f)?.mode], ["Trương Ngọc Yến", 1, "now"]);
  assert.deepEqual(command(f), { do: "GiveFloor", request: "r1" });
});

test("somebody speaks: thanked, and the next one called; the last one is only thanked", () => {
  const both = moment({ floor: floor([request("r1", "A3")], { speech: speech() }) });
  assert.deepEqual(nextAct(both)?.reason, ["words.thank_next"]);
  assert.deepEqual(command(both), { do: "GiveFloor", request: "r1" });
  const last = moment({ floor: floor([], { speech: speech() }) });
  assert.deepEqual(command(last), { do: "EndSpeech", speech: "s1" });
});

test("a point of order gives the floor back to whom it interrupted", () => {
  const f = moment({ floor: floor([request("r1", "A3")], { speech: speech({ kind: "point_of_order", person: "A4", id: "s2" }), interrupted: speech() }) });
  assert.equal(nextAct(f)?.label, "Phạm Hữu Phong");
  assert.deepEqual(command(f), { do: "EndSpeech", speech: "s2" });
});

test("with a vote prepared the speaker is thanked and nobody else is called", () => {
  const f = moment({ floor: floor([request("r1", "A3")], { speech: speech() }), vote: vote("prepared") });
  assert.deepEqual(command(f), { do: "EndSpeech", speech: "s1" });
});

test("an item is left by holding while it is presented, by a touch when its time is over", () => {
  assert.equal(nextAct(moment())?.mode, "allowed");
  const done = moment({ now: NINE + 30 * MINUTE });
  assert.deepEqual([nextAct(done)?.mode, nextAct(done)?.number], ["now", 3]);
  assert.deepEqual(command(done), { do: "StartItem", item: "3" });
});

const VOTE = { kind: "vote", item: "2", command: { do: "PrepareVote", title: "Nghị quyết", item: "2" } } as const;

test("a step that is passed over leads to the next; past the vote the key is held and says so", () => {
  const f = moment({ desk: { ...DESK, step: { kind: "explain", item: "2" }, ahead: ahead({ steps: [VOTE], owed: true }) } });
  const passed = { ...f, passedOver: new Set([nextAct(f)!.act]) };
  assert.deepEqual(command(passed), VOTE.command);
  passed.passedOver.add(nextAct(passed)!.act);
  assert.deepEqual([nextAct(passed)?.act, nextAct(passed)?.mode, nextAct(passed)?.bold], ["start:3", "allowed", ["desk.still_unvoted"]]);
});

test("after a vote on another matter whoever waits is heard", () => {
  const aside = vote("declared", { declared_at: NINE, about: { kind: "procedure" } });
  assert.deepEqual(command(moment({ vote: aside, floor: floor([request("r1", "A3")]) })), { do: "GiveFloor", request: "r1" });
});

test("after a rating with more than half low the key says what the law asks", () => {
  const rated = { sheet: { lines: [{ name: "An", posts: "Giám đốc" }] }, sheet_result: { lines: [{ outcome: "may_resign_else_confidence_vote" }] } };
  const f = moment({ vote: vote("declared", { declared_at: NINE, ...rated as object }) });
  assert.deepEqual(nextAct(f)?.bold, ["desk.follows_count", { count: 1 }]);
  assert.deepEqual(consequences(f.vote)[0]?.does, { open: { is: "personnel", kind: "confidence_vote", persons: "An; Giám đốc", item: "2" } });
});

test("after the last item the closing question is asked", () => {
  const f = moment({ agenda: agenda([item("1", { stage: "finished" })]) });
  assert.deepEqual(nextAct(f)?.does, { open: { is: "closing", sitting: sitting() } });
});

test("below the quorum a vote stays locked and says how many are missing", () => {
  const short = moment({ vote: vote("prepared", { present: 3 }) });
  assert.deepEqual([nextAct(short)?.mode, nextAct(short)?.reason], ["locked", ["desk.missing", { missing: 1 }]]);
  const settled = moment({ vote: vote("prepared", { present: 3 }), desk: { ...short.desk!, preparing: { ...short.desk!.preparing, quorum: false } } });
  assert.equal(nextAct(settled)?.mode, "now");
});

test("an open vote closes itself; early only by holding, at once when everybody has pressed", () => {
  const open = vote("open", { closes_at: NINE + 18 * SECOND, pressed: 1 });
  const early = nextAct(moment({ vote: open }));
  assert.deepEqual([early?.mode, early?.reason], ["allowed", ["desk.left_people_seconds", { count: 3, seconds: 18 }]]);
  assert.equal(nextAct(moment({ vote: { ...open, pressed: 4 } }))?.mode, "now");
});

test("what interrupted a vote is decided by three equal keys, none of them gold", () => {
  assert.equal(nextAct(moment({ vote: vote("open", { interrupted_at: NINE }) })), undefined);
});

test("nothing is declared while an entered choice waits for its second person", () => {
  const correction = { id: "k1", person: "A3", choice: "for", reason: "máy hỏng", entered_by: "C1" } as const;
  const waiting = moment({ vote: vote("closed", { corrections: { k1: correction } }) });
  assert.equal(nextAct(waiting)?.mode, "locked");
  const sure = moment({ vote: vote("closed", { corrections: { k1: { ...correction, confirmed_by: "S1" } } }) });
  assert.deepEqual(command(sure), { do: "DeclareResult", vote: "v1" });
});

test("hands: the clerk enters, somebody else confirms, nobody confirms their own", () => {
  const hands = vote("open", { form: "hands", seconds: 0 });
  assert.equal(nextAct(moment({ vote: hands }, ["technician"]))?.mode, "locked");
  assert.deepEqual(nextAct(moment({ vote: hands }))?.does, { open: { is: "count" } });
  assert.deepEqual(nextAct(moment({ vote: hands }, ["clerk"]))?.does, { open: { is: "saveHands" } });
  const entry = { id: "e1", in_favour: 3, against: 1, abstain: 0, issued: 0, returned: 0, invalid: 0, entered_by: "C1" };
  assert.deepEqual(command(moment({ vote: { ...hands, entry } })), { do: "ConfirmCount", vote: "v1", entry: "e1" });
  assert.equal(nextAct(moment({ vote: { ...hands, entry: { ...entry, entered_by: "A1" } } }))?.mode, "locked");
  const afar = { settled: false, in_hall: 4, rooms: { ks: 2 }, missing: ["A5"] };
  const early = nextAct(moment({ vote: { ...hands, entry, afar } }));
  assert.deepEqual([early?.mode, early?.bold], ["allowed", ["desk.hands_awaited", { count: 3 }]]);
  const advice = [3, 4, 6, 7].map((needed) => nextAct(moment({ vote: { ...hands, needed, entry, afar } }))?.small);
  assert.deepEqual(advice.flat(), ["desk.hands_wait", "desk.hands_decisive", "desk.hands_decisive", "desk.hands_wait"]);
  assert.equal(nextAct(moment({ vote: { ...hands, entry, afar: { ...afar, settled: true } } }))?.mode, "now");
});

test("an annulled vote is repeated, unless the chair wants more discussion", () => {
  const step = { kind: "repeat", item: "2", of: "v1", command: { do: "RepeatVote", vote: "v1" } } as const;
  const f = moment({ vote: vote("annulled", { opened_at: NINE - SECOND, annulled_at: NINE }), desk: { ...DESK, step }, floor: floor([request("r1", "A3")]) });
  assert.deepEqual(command(f), step.command);
  assert.deepEqual(command({ ...f, passedOver: new Set(waysOn(f, f.vote!)[1]?.passes) }), { do: "GiveFloor", request: "r1" });
});

test("whoever may not do it sees it locked, and whose it is", () => {
  const act = nextAct(moment({ floor: floor([request("r1", "A3")]) }, ["secretary"]));
  assert.deepEqual([act?.mode, act?.others, act?.label], ["locked", true, "Trương Ngọc Yến"]);
});

test("without the hub nothing can be done", () => {
  const act = nextAct(moment({ fresh: false, floor: floor([request("r1", "A3")]) }));
  assert.deepEqual([act?.mode, act?.does], ["locked", undefined]);
});

test("a chair who has not checked in is led to it before the sitting or a vote opens", () => {
  const absent = moment({ attendance: { ...moment().attendance!, people: {} } }, ["presiding", "delegate"]);
  for (const more of [{ session: session("planned") }, { vote: vote("prepared") }]) {
    assert.deepEqual(command({ ...absent, ...more }), { do: "CheckIn", sitting: "B1" });
  }
});

test("ahead of its time, the chair is led to check in only once the others have", () => {
  const early = moment({ session: session("planned"), now: NINE - 120 * MINUTE }, ["presiding", "delegate"]);
  const next = (quorate: boolean) => command({ ...early, attendance: { ...early.attendance!, people: {}, quorate } })?.do;
  assert.deepEqual([next(false), next(true)], ["OpenSitting", "CheckIn"]);
});

test("an item that has hardly begun waits when another is taken out of order", () => {
  const after = (used: number) => moment({
    agenda: agenda([item("1", { stage: "under_way", minutes: 10, used }), item("2"), item("3")], { under_way: "1", next: "2" }),
    floor: { ...floor([]), registration: false },
  });
  assert.deepEqual(starts(after(SECOND), "3"), { command: { do: "StartItem", item: "3", leave_waiting: true } });
  assert.deepEqual(starts(after(SECOND), "2"), { command: { do: "StartItem", item: "2" } });
  assert.deepEqual(starts(after(8 * MINUTE), "3"), { command: { do: "StartItem", item: "3" } });
});

test("after a break the speaker whose clock stands goes on, unless the time is up", () => {
  const { ends_at: _, ...stopped } = speech();
  const after = (left: number): Facts => moment({ floor: floor([request("r1", "A4")], { speech: { ...stopped, left } }) });
  assert.deepEqual(command(after(410 * SECOND)), { do: "ResumeClock", speech: "s1" });
  assert.equal(nextAct(after(410 * SECOND))?.label, "Phạm Hữu Phong");
  assert.deepEqual(command(after(0)), { do: "GiveFloor", request: "r1" });
});
