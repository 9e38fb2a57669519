// The fixed keys of the edge, "Việc khác", the door, paper, and whom a closed sitting shuts out.
import assert from "node:assert/strict";
import { test } from "node:test";
import { signal } from "@preact/signals";
import { watchLobby } from "../../chair_console/src/lobby.ts";
import type { Facts } from "../../chair_console/src/facts.ts";
import { nextAct } from "../../chair_console/src/next-act.ts";
import { actsFound, closingAct, otherActs } from "../../chair_console/src/other-acts.ts";
import { phaseOf } from "../../chair_console/src/phase.ts";
import { papers } from "../../chair_console/src/printing.ts";
import { legendOf, personStates, remoteWords, troublesOf } from "../../chair_console/src/seats.ts";
import { type Offer, breakSlot, endSlot, undoable } from "../../chair_console/src/slots.ts";
import { told } from "../../chair_console/src/words.ts";
import { DESK, MINUTE, NINE, floor, moment, request, session, sitting, speech, vote } from "./moments.ts";

const came = (offer: Offer<unknown> | undefined): unknown => offer && ("off" in offer ? offer.off[0] : offer.does);
const acts = (f: Facts) => [...otherActs(f, phaseOf(f)).flatMap((group) => group.acts), closingAct(f) ?? []].flat();
const act = (f: Facts, id: string): unknown => came(acts(f).find((one) => one.id === id));

test("a break is one press, and five minutes more count from its end or from now", () => {
  assert.deepEqual(came(breakSlot(moment())), { command: { do: "SuspendSitting", sitting: "B1", resumes_at: NINE + 15 * MINUTE } });
  for (const [ends, then] of [[10, 15], [-10, 5]] as const) {
    const resting = session("suspended", { sittings: { B1: sitting({ stage: "suspended", resumes_at: NINE + ends * MINUTE }) } });
    assert.deepEqual(came(breakSlot(moment({ session: resting }))), { command: { do: "ChangeResumption", sitting: "B1", resumes_at: NINE + then * MINUTE } });
  }
  assert.ok("does" in breakSlot(moment({ vote: vote("open", { form: "paper" }) })));
});

test("a key that rests knows why", () => {
  for (const slot of [breakSlot, endSlot]) {
    assert.equal(came(slot(moment({ vote: vote("open") }))), "desk.off.voting");
    assert.equal(came(slot(moment({}, ["clerk"]))), "desk.chair_does");
    assert.equal(came(slot(moment({ fresh: false }))), "desk.nothing_is_sent");
    assert.equal(came(slot(moment({ session: session("planned") }))), "desk.not_opened");
  }
});

test("undo is offered only while it is possible", () => {
  const until = (time: number): Partial<Facts> => ({ desk: { ...DESK, undo: { number: 9, act: "ItemStarted", until: time, actor: "A5" } } });
  assert.equal(undoable(moment(until(NINE + 1)))?.number, 9);
  for (const f of [moment(until(NINE)), moment({ ...until(NINE + 1), fresh: false }), moment(until(NINE + 1), ["secretary"])]) assert.equal(undoable(f), undefined);
});

test("closing is in no group, and is found by either of its names", () => {
  assert.ok(otherActs(moment(), "item").every((group) => group.acts.every(({ id }) => id !== "close")));
  for (const typed of ["be mac", "ket thuc phien"]) assert.equal(actsFound(acts(moment()), typed)[0]?.id, "close");
});

test("gold offers the ballot papers before a paper vote, once, to whoever may print", () => {
  const paper = { vote: vote("prepared", { form: "paper" }) };
  const step = nextAct(moment(paper));
  assert.deepEqual([step?.mode, step?.does], ["now", { open: { is: "printBallots", step: step?.act } }]);
  assert.equal(nextAct(moment(paper, ["secretary"]))?.act, step?.act);
  const passedOver = new Set([step?.act ?? ""]);
  for (const f of [moment({ ...paper, passedOver }), moment({ vote: vote("prepared") }), moment(paper, ["technician"])]) assert.match(nextAct(f)?.act ?? "", /^open:v1/u);
  assert.equal(nextAct(moment({ vote: vote("prepared", { form: "paper", id: "v2" }), passedOver }))?.icon, "print");
});

test("under the plan stand only faults, and each remote room with its whole name", () => {
  assert.deepEqual([troublesOf(moment(), "item"), remoteWords(moment())], [[], undefined]);
  assert.deepEqual(troublesOf(moment({ lost: { A2: NINE } }), "item"), [{ state: { kind: "lost" }, count: 1 }]);
  const placed = (...places: string[]): string | undefined => {
    const rooms = Object.fromEntries(places.map((id) => [id, { id, name: `Điểm cầu xã Đông Sơn Thượng ${id}`, kind: "remote" as const }]));
    const people = Object.fromEntries(places.map((room, at) => [`A${at + 2}`, { kind: at === 1 ? "absent_excused" : "online", at: NINE, room, how: "clerk" } as const]));
    return remoteWords(moment({ session: session("open", { rooms }), attendance: { ...moment().attendance!, people } }));
  };
  assert.equal(placed("a", "a", "home"), "Dự từ xa: xã Đông Sơn Thượng a 1/2 · tại nhà 1");
  assert.equal(placed("a", "b", "c", "d"), "Dự từ xa: 4 điểm cầu 3/4");
});

test("only in the last sitting does the end key close the session", () => {
  const two = session("open", { sittings: { B1: sitting(), B2: sitting({ id: "B2", stage: "planned" }) } });
  assert.equal(told(endSlot(moment({ session: two })).label), "Kết thúc phiên họp");
  assert.equal(told(endSlot(moment()).label), "Bế mạc kỳ họp");
});

test("the other acts of a desk keep their places in every phase, nine to a group at most", () => {
  const moments: Partial<Facts>[] = [
    { fresh: false }, { floor: floor([], { speech: speech() }) },
    ...(["planned", "suspended", "closed"] as const).map((stage) => ({ session: session(stage) })),
    ...(["prepared", "open", "closed", "declared"] as const).map((stage) => ({ vote: vote(stage) })),
  ];
  for (const role of ["presiding", "secretary", "clerk", "technician"] as const) {
    const ids = (more: Partial<Facts>): string[] => acts(moment(more, [role])).map(({ id }) => id);
    for (const more of moments) assert.deepEqual(ids(more), ids({}));
    assert.ok(otherActs(moment({}, [role]), "item").every((group) => group.acts.length > 0 && group.acts.length <= 9));
  }
});

test("what ends, closes or annuls is the chair's, in the hall, and one vote comes at a time", () => {
  const group = moment({ room: "to1", session: session("open", { rooms: { to1: { id: "to1", name: "Tổ 1", kind: "group" } } }) });
  const open = moment({ vote: vote("open") });
  for (const id of ["close", "privacy", "annul"]) {
    assert.equal(typeof act(id === "annul" ? open : moment(), id), "object");
    assert.deepEqual([act(moment({}, ["secretary"]), id), act(group, id)], [undefined, undefined]);
  }
  assert.equal(act(group, "summary"), "desk.off.discussing");
  assert.equal(act(open, "prepare"), "desk.off.other_vote");
  assert.deepEqual(act(open, "queue"), { panel: "queue" });
});

test("a demonstration can be emptied of its simulated delegates", () => {
  const demo = moment({ session: session("open", { demonstration: true, simulation: true }) });
  assert.deepEqual(act(demo, "simulation"), { command: { do: "SwitchSimulation", on: false } });
  assert.equal(act(moment(), "simulation"), undefined);
});

test("acts are found by the chair's own words, with marks or without", () => {
  const meant = { nghi: "suspend", "tạm dừng": "suspend", dừng: "close", "BE MAC": "close", vang: "people", ốm: "home", in: "votes", "phieu giay": "count", xyz: undefined, " ": undefined };
  for (const [typed, id] of Object.entries(meant)) assert.equal(actsFound(acts(moment()), typed)[0]?.id, id, typed);
});

test("an act's own name counts before the other words for an act", () => {
  const keys = { id: "keys", label: ["desk.box.keys"], icon: "lock", does: { panel: "keys" } } as const;
  const meant = { huy: "annul", HUỶ: "annul", "huy ket qua": "annul", "huy khoa": "keys", "bieu quyet lai": "repeat" };
  for (const [typed, id] of Object.entries(meant)) assert.equal(actsFound([keys, ...acts(moment())], typed)[0]?.id, id, typed);
});

test("the door rings once for each arrival", () => {
  const link = signal<{ waiting: string[] } | undefined>(undefined);
  let rung = 0;
  watchLobby(link, () => { rung += 1; });
  const heard = [["a"], ["a"], undefined, ["a"], ["b"], []].map((waiting) => {
    link.value = waiting && { waiting };
    return rung;
  });
  assert.deepEqual(heard, [1, 1, 1, 1, 2, 2]);
});

test("ballots are printed for the vote to come, never for the last one", () => {
  const ballots = (f: Facts) => papers(f).find(({ path }) => path.startsWith("ballots"))?.path;
  assert.equal(ballots(moment({ vote: vote("prepared") })), "ballots/pdf?item=2&vote=v1");
  assert.equal(ballots(moment({ vote: vote("declared") })), "ballots/pdf?item=2");
});

test("the counting minutes are those of the last vote, also of an electronic secret one", () => {
  const minutes = papers(moment({ vote: { ...vote("declared"), form: "secret" } })).find(({ path }) => path.startsWith("minutes"));
  assert.equal(minutes?.path, "minutes/pdf?item=2&vote=v1");
});

test("who is shut out neither waits nor is present or absent, and the legend adds up", () => {
  const f = moment({
    attendance: { ...moment().attendance!, present: 3, shut_out: ["A4"] },
    floor: floor([request("r1", "A4", { shut_out: true }), request("r2", "A3")]),
  });
  const legend = Object.fromEntries(legendOf(f, "item").map(({ state, count }) => [state.kind, count]));
  assert.deepEqual(legend, { speaking: undefined, asking: 1, present: 3, lost: 0, absent: 1, shut_out: 1 });
  assert.deepEqual([nextAct(f)?.number, nextAct(f)?.bold], [1, ["desk.waiting", { count: 1 }]]);
});

test("a suspended delegate has a seat state and a count of their own", () => {
  const { people } = moment();
  const suspended = { id: "A9", name: "An", title: "", room: "hall", mandate: false, suspended: true };
  const f = moment({ people: { ...people!, people: { ...people!.people, A9: suspended } } });
  assert.equal(personStates(f, "item")("A9").kind, "suspended");
  assert.deepEqual(legendOf(f, "item").at(-1), { state: { kind: "suspended" }, count: 1 });
});
