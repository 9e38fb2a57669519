/** What the gold key, the advice and the ways on are at every obstacle and wait of a verifiable vote. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Doing } from "../../../chair_console/src/asking.ts";
import { awaitsWiping, discharging } from "../../../chair_console/src/box/afterwards.ts";
import { nextRoundTaking, offered } from "../../../chair_console/src/box/taking.ts";
import { boxWays } from "../../../chair_console/src/box/ways.ts";
import type { Facts } from "../../../chair_console/src/facts.ts";
import { pageFor } from "../../../chair_console/src/manual-page.ts";
import { nextAct } from "../../../chair_console/src/next-act.ts";
import { phaseOf } from "../../../chair_console/src/phase.ts";
import { boxLead } from "../../../chair_console/src/voting-act.ts";
import { told } from "../../../chair_console/src/words.ts";
import { countsOf } from "../../../hub/client/figures.ts";
import { apart, present } from "../../../hub/client/parts/bars.ts";
import type { BoxObstacle, BoxPart, BoxWait, SealingShape, TrusteeShape, VoteBoxShape, VotePart } from "../../../hub/client/protocol.ts";
import { membersOf, stateWord } from "../../../hub/client/scenes/box-facts.ts";
import { secondsUntilAllShown, trackerPage } from "../../../hub/client/scenes/tracker-pages.ts";
import { DESK, NINE, PEOPLE, SECOND, agenda, ahead, item, moment, vote } from "../moments.ts";

const THREE = ["A2", "A3", "A4"];
const ONE_AWAY = ["A2", "A3", "A5"];
const SCENE = { kind: "vote", follow: true, style: "bars", text: "" } as const;
type Boxed = Facts & { vote: VotePart };

function sealing(stage: SealingShape["stage"], last: Partial<TrusteeShape> = {}): SealingShape {
  const member = (id: string): TrusteeShape => ({ name: PEOPLE.people[id]?.name ?? "", present: true, confirmed: true, wiped: false, ...(id === "A4" ? last : {}) });
  return { id: "7", nonce: "", stage, threshold: 2, order: THREE, members: Object.fromEntries(THREE.map((id) => [id, member(id)])), fingerprint: "SEAL" };
}

function at(stage: VotePart["stage"], box: Partial<BoxPart>, members = THREE): Boxed {
  const held = vote(stage, { form: "secret", verifiable: true, present: 85, unissued: 1, pressed: 84, closed_at: NINE, declared_at: NINE });
  const desk = { ...DESK, committee: { members, vote: "v0" } };
  return { ...moment({ desk, scene: { ...SCENE, vote: held }, box: { enrolling: true, keyless: [], past: {}, sealing: sealing("sealed"), ...box } }), vote: held };
}

function boxed(stage: VotePart["stage"], more: Partial<VoteBoxShape> = {}, keys = sealing("sealed")): Boxed {
  const box = { vote: "v1", election: "", manifest: "", fingerprint: "", issued: 84, unissued: ["A1"], challenges: 0, turned: ["A2"], missing: 1, objections: {} };
  return at(stage, { sealing: keys, vote: { ...box, code: "BOX", trackers: Array<string>(84).fill(""), ...more } });
}

/** A question mark stands for asking the chair first. */
function deed(does: Doing | undefined): string {
  if (does === undefined || "remind" in does) return "wait";
  if ("command" in does) return does.command.do;
  if (does.open.is !== "ask") return does.open.is;
  return `${[does.open.asking.run(""), ...does.open.asking.after ?? []].map((one) => (typeof one === "function" ? one(0) : one)).map((one) => ("on_paper" in one ? "paper" : one.do)).join(" ")}?`;
}

const gold = (f: Facts): string => deed(nextAct(f)?.does);
const advice = (f: Facts): string => told(boxLead(f, phaseOf(f))?.advice ?? "");
const later = (f: Facts, seconds: number): Facts => ({ ...f, now: NINE + seconds * SECOND });
const PAPER = "AnnulVote paper?";
const NEW_KEYS = "AnnulVote RepeatVote BeginSealing?";

const OBSTACLES: Record<BoxObstacle, readonly [string, RegExp, SealingShape, string[]?]> = {
  box_off: [PAPER, /chưa cho phép/u, sealing("sealed")],
  box_needs_committee: ["committee", /bầu Ban kiểm phiếu/u, sealing("discharged")],
  box_members_absent: ["wait", /ít nhất 3/u, sealing("discharged"), ONE_AWAY],
  box_not_sealed: ["BeginSealing", /tạo một khóa/u, sealing("discharged")],
  box_being_sealed: ["wait", /Đang chờ: Đinh Công Khánh\./u, sealing("confirming", { confirmed: false })],
  box_keys_missing: ["BeginSealing?", /giữ khóa/u, sealing("sealed")],
  box_few_credentials: ["wait", /bật máy/u, sealing("sealed")],
};

for (const [obstacle, [does, words, keys, members]] of Object.entries(OBSTACLES)) {
  test(`${obstacle}: the key leads on, and paper is a way`, () => {
    const f = at("prepared", { obstacle: obstacle as BoxObstacle, sealing: keys }, members);
    assert.equal(gold(f), does);
    assert.match(advice(f), words);
    assert.equal(deed(boxWays(f, f.vote).at(-1)?.does), PAPER);
  });
}

const WAITS: Record<BoxWait, readonly [string, RegExp]> = {
  keys: ["wait", /Cần thêm 1 khóa trong số: Trương Ngọc Yến\./u],
  keys_absent: ["wait", /vắng: Đinh Công Khánh\./u],
  objected: [NEW_KEYS, /phản đối/u],
  keys_lost: [NEW_KEYS, /mất/u],
  few_ballots: ["AnnulVote RepeatVote?", /quá ít phiếu/u],
};

for (const [wait, [does, words]] of Object.entries(WAITS)) {
  test(`${wait}: the key says it, and repeating and paper are ways`, () => {
    const f = boxed("counting", { wait: wait as BoxWait }, sealing("sealed", { present: false }));
    assert.equal(gold(f), does);
    assert.match(advice(f), words);
    assert.deepEqual(boxWays(f, f.vote).map((way) => deed(way.does)), [does === "wait" ? NEW_KEYS : does, PAPER]);
  });
}

test("a broken sealing says who and why, and a fourth member can be left out", () => {
  const box = { obstacle: "box_not_sealed", sealing: { ...sealing("broken"), fault: "fingerprint", fault_by: "A3" } } as const;
  assert.match(advice(at("prepared", box)), /Trương Ngọc Yến báo: mã niêm phong không khớp/u);
  assert.deepEqual([gold(at("prepared", box)), gold(at("prepared", box, ["A1", ...THREE]))], ["BeginSealing", "seal"]);
  assert.deepEqual(membersOf(box.sealing).map(stateWord), ["Chờ niêm phong lại", "Đã báo lỗi", "Chờ niêm phong lại"]);
});

test("a member who leaves during the sealing is named", () => {
  assert.match(advice(at("prepared", { obstacle: "box_being_sealed", sealing: sealing("pledging", { present: false }) })), /Vắng mặt.*: Đinh Công Khánh/u);
});

test("the keyless are named and asked about", () => {
  const f = at("prepared", { keyless: ["A3"] });
  assert.deepEqual([gold(at("prepared", {})), gold(f)], ["OpenVote", "OpenVote?"]);
  assert.match(advice(f), /Trương Ngọc Yến/u);
  assert.equal(pageFor(f), "verifiable");
});

test("all have voted once the issued ballots are in, and the others are not called silent", () => {
  const f = boxed("open");
  assert.deepEqual([nextAct(f)?.mode, nextAct({ ...f, vote: { ...f.vote, pressed: 83 } })?.mode], ["now", "allowed"]);
  const counts = countsOf(f.vote, { in_favour: 84, against: 0, abstain: 0, invalid: 0, not_voted: 1 });
  assert.deepEqual(apart(counts).slice(0, 2), [{ word: "words.silent_ballots", count: 0 }, { word: "words.unissued", count: 1 }]);
  assert.equal(present(counts), 85);
});

test("declaring is due once the wall has shown all trackers, and can be held before", () => {
  const f = boxed("closed");
  assert.deepEqual([gold(f), nextAct(later(f, 47))?.mode, nextAct(later(f, 48))?.mode], ["DeclareResult", "allowed", "now"]);
  assert.equal(gold({ ...later(f, 60), scene: { ...SCENE, kind: "blank", follow: false } }), "FollowMeeting");
  assert.equal(nextAct({ ...later(f, 60), scene: { ...SCENE, vote: f.vote, since: NINE + 50 * SECOND } })?.mode, "allowed");
  assert.equal(nextAct({ ...f, wall: { hidden: true } })?.mode, "now");
});

test("an objection is asked about though the box is open", () => {
  const f = boxed("closed", { objections: { A4: "other_box" } });
  assert.deepEqual([gold(f), gold(later(f, 60))], ["DeclareResult?", "DeclareResult?"]);
});

test("the chair is asked where a missing ballot could have reached the threshold", () => {
  const f = later(boxed("closed"), 60) as Boxed;
  const plain = (count: number) => ({ tally: { in_favour: count, against: 0, abstain: 0, not_voted: 1 } });
  const sheet = (chosen: number) => ({ sheet_result: { issued: 84, returned: 84, valid: 84, invalid: 0, of: 85, total: 85, lines: [{ counts: { chosen }, percent: {} }] } });
  const { tally: _, ...uncounted } = f.vote;
  for (const counted of [plain, sheet]) {
    const keys = [41, 42, 43].map((count) => gold({ ...f, vote: { ...uncounted, needed: 43, ...counted(count) } }));
    assert.deepEqual(keys, ["DeclareResult", "DeclareResult?", "DeclareResult"]);
  }
});

test("closing early says when the box could not be opened", () => {
  const f = boxed("open");
  assert.deepEqual([4, 5].map((pressed) => told(nextAct({ ...f, vote: { ...f.vote, pressed } })?.reason ?? "").includes("Dưới 5 phiếu")), [true, false]);
});

for (const count of [85, 500]) {
  test(`the first round of pages shows each of ${count} trackers, from the first on`, () => {
    const { scene } = boxed("closed");
    const pages = Array.from({ length: secondsUntilAllShown(count, scene, NINE) }, (_, second) => trackerPage(count, scene, NINE + second * SECOND));
    const all = [...Array(count).keys()];
    assert.deepEqual([...new Set(pages.flatMap(({ from, to }) => all.slice(from, to)))], all);
  });
}

test("the discharge is proposed when no ballot is due, and reachable when one is", () => {
  const f = boxed("declared");
  const round: Facts = { ...f, desk: { ...DESK, step: { kind: "name_persons", item: "2" } } };
  const coming: Facts = { ...f, agenda: agenda([item("2"), item("3", { kind: "personnel" })], { under_way: "2" }), desk: { ...DESK, ahead: ahead({ items: ["3"] }) } };
  assert.deepEqual([f, round, coming, boxed("declared", {}, sealing("discharged"))].map(gold), ["DischargeKeys?", "persons", "StartItem", "StartItem"]);
  assert.equal(deed(discharging(round)?.does), "DischargeKeys?");
});

test("the desk shows the keys until those present have wiped them", () => {
  const kept = sealing("discharged");
  const gone = { ...kept, members: Object.fromEntries(Object.entries(kept.members).map(([id, one]) => [id, { ...one, wiped: true }])) };
  assert.deepEqual([kept, gone].map((keys) => awaitsWiping(boxed("declared", {}, keys), "item")), [true, false]);
});

test("the kind is offered, and kept for the next round, while the council allows it", () => {
  const off = moment({ votes: { order: ["v1"], votes: { v1: { ...boxed("declared").vote, at: NINE } } } });
  const on = { ...off, desk: { ...DESK, preparing: { ...DESK.preparing, secret: true, verifiable: true } } };
  const election = { id: "e", title: "", style: "tick", posts: [], candidates: {}, order: [], ballots: ["v1"] } as const;
  assert.deepEqual([on, off].map((f) => nextRoundTaking(f, election)), ["verifiable", "paper"]);
  const secret = { order: ["v1"], votes: { v1: { ...vote("declared", { form: "secret" }), at: NINE } } };
  assert.deepEqual([on, off].map((f) => nextRoundTaking({ ...f, votes: secret }, election)), ["secret", "paper"]);
  assert.deepEqual([on, off].map((f) => offered(f, ["verifiable"])), [["verifiable"], []]);
});
