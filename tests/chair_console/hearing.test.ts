// What the desk says and offers about a speaker afar.
import assert from "node:assert/strict";
import { test } from "node:test";
import { decidePrivacy } from "../../chair_console/src/asking.ts";
import type { Facts } from "../../chair_console/src/facts.ts";
import { chain, isOnCamera, speakerAfar, wallTrouble, wallWarning } from "../../chair_console/src/hearing.ts";
import { nextAct } from "../../chair_console/src/next-act.ts";
import { queueFacts } from "../../chair_console/src/queue.ts";
import type { Audibility, SittingShape, VoiceShape } from "../../hub/client/protocol.ts";
import { MINUTE, NINE, SECOND, floor, moment, request, session, speech } from "./moments.ts";

const SPEECH = speech({ ends_at: NINE + MINUTE });
const PARTY = `person/${SPEECH.person}`;
const LATER = { command: { do: "PostponeSpeech", speech: SPEECH.id, call: "r1" } };
const NEXT = { command: { do: "GiveFloor", request: "r1" } };

function afar(state: VoiceShape["state"], seconds = 0, more: Partial<Audibility> = {}): Facts {
  const voices = { [PARTY]: { state, since: NINE, person: SPEECH.person } };
  const audibility = { say: "audibility", loudspeaker: "plays", needed: true, voices, ...more } as const;
  return moment({ now: NINE + seconds * SECOND, floor: floor([request("r1", "A4")], { speech: SPEECH }), audibility }, ["presiding", "delegate"]);
}

test("who is called has fifteen seconds, and keeps the turn after them", () => {
  assert.deepEqual([14, 15].map((seconds) => nextAct(afar("called", seconds))?.mode), ["allowed", "now"]);
  assert.deepEqual(nextAct(afar("called", 15))?.does, LATER);
});

test("each broken link has its own gold key, and muting is no fault", () => {
  assert.deepEqual(nextAct(afar("microphone"))?.does, { remind: PARTY });
  assert.deepEqual(nextAct(afar("line"))?.does, LATER);
  assert.deepEqual(nextAct(afar("loudspeaker"))?.label, ["desk.cure.technician"]);
  assert.deepEqual(nextAct(afar("muted"))?.does, NEXT);
});

function excluding(f: Facts, ...excluded: string[]): Facts {
  const rooms = { home: { id: "home", kind: "remote" } };
  return { ...f, session: { ...f.session, rooms }, desk: { ...f.desk, ahead: { steps: [], items: [], in_groups: [], away: [], excluded } } } as unknown as Facts;
}

test("a display that may be at an unreachable hub raises no alarm", () => {
  const unproven = afar("starting", 0, { loudspeaker: "unknown" });
  assert.deepEqual(wallTrouble(unproven)?.[0], ["words.wall_unproven"]);
  assert.equal(wallTrouble({ ...unproven, connectionsUnknown: true }), undefined);
  assert.deepEqual(wallTrouble({ ...afar("starting", 0, { loudspeaker: "blocked" }), connectionsUnknown: true })?.[0], ["words.wall_silent"]);
});

test("an excluded display is named as the cause, and no technician is called", () => {
  const f = excluding(afar("loudspeaker"), "room/hall");
  assert.deepEqual(wallTrouble(f), [["desk.wall_excluded"], ["desk.wall_excluded_cure"]]);
  assert.deepEqual(nextAct(f)?.does, LATER);
  assert.equal(wallTrouble(excluding(f, "room/hall", "room/home")), undefined);
});

test("a speaker whom a closed sitting excludes keeps the turn", () => {
  const act = nextAct(excluding(afar("heard"), PARTY));
  assert.deepEqual([act?.reason?.[0], act?.does], ["desk.speaker_excluded", LATER]);
});

test("a speech over its time is not postponed, and who is at the door is let in", () => {
  assert.deepEqual(nextAct(afar("line", 61))?.does, NEXT);
  const link = { say: "link", in_force: 1, away: false, lapsed: false, connected: [], waiting: [PARTY] } as const;
  assert.deepEqual(nextAct({ ...afar("line"), link })?.does, { command: { do: "Admit", people: [SPEECH.person] } });
});

test("behind a broken line the microphone is unknown, and a second fault shows too", () => {
  const f = afar("line", 0, { loudspeaker: "blocked" });
  assert.deepEqual(chain(f, speakerAfar(f)!).map(({ state, broken }) => [state[0], broken]), [["desk.chain.unknown", false], ["desk.chain.lost", true], ["desk.chain.blocked", true]]);
});

test("the wall's trouble is told only where somebody is afar", () => {
  assert.equal(wallTrouble(afar("heard")), undefined);
  assert.equal(wallTrouble(afar("heard", 0, { loudspeaker: "blocked", needed: false })), undefined);
  assert.deepEqual(wallTrouble(afar("heard", 0, { frozen: [PARTY] }))?.[0], ["words.wall_frozen"]);
});

test("a silent wall warns the chair only when a remote speaker has the floor or is next, and the technician always", () => {
  const { attendance } = moment();
  const silent: Partial<Facts> = {
    audibility: { say: "audibility", loudspeaker: "blocked", needed: true, voices: {} },
    session: session("open", { rooms: { site: { id: "site", name: "Điểm cầu", kind: "remote" } } }),
    attendance: { ...attendance!, people: { ...attendance?.people, A4: { kind: "online", at: NINE, room: "site", how: "card" } } },
  };
  const [remote, inHall] = [request("r1", "A4"), request("r2", "A3")];
  const floors = [floor(), floor([inHall, remote]), floor([remote, inHall]), floor([], { speech: speech({ person: "A4" }) })];
  assert.deepEqual(floors.map((one) => wallWarning(moment({ ...silent, floor: one }))?.[0][0]), [undefined, undefined, "words.wall_silent", "words.wall_silent"]);
  assert.deepEqual(wallWarning(moment(silent, ["technician"]))?.[0], ["words.wall_silent"]);
});

test("the queue says first that a room is ready", () => {
  const f = afar("heard", 0, { ready: ["room/site"] });
  const attendance = { ...f.attendance!, people: { A4: { kind: "online", at: NINE, room: "site", how: "card" } } } as const;
  assert.deepEqual(queueFacts({ ...f, attendance }, request("r1", "A4"))[0], ["desk.voice.ready"]);
  assert.notDeepEqual(queueFacts(f, request("r1", "A4"))[0], ["desk.voice.ready"]);
});

test("the preview has a place for a picture only while one comes from afar", () => {
  const seen = (room: string, link: object): boolean => isOnCamera({
    session: { rooms: { hall: { kind: "hall" }, home: { kind: "remote" }, ks: { kind: "remote" } } }, attendance: { people: { A1: { room } } }, link,
  } as unknown as Facts, "A1");
  const connected = ["person/A1"];
  assert.deepEqual([seen("home", { connected }), seen("ks", { connected: ["room/ks"] })], [true, true]);
  assert.equal(seen("hall", { connected: ["room/hall"] }), false);
  for (const link of [{}, { connected, sound_only: connected }, { connected, frozen: connected }]) assert.equal(seen("home", link), false);
});

test("a silent hall is told to the chair, and a stopped media process does not blame the display", () => {
  assert.deepEqual(wallWarning(afar("heard", 0, { hall_silent: true }))?.[0], ["desk.hall_silent"]);
  const unconnected = afar("starting", 0, { loudspeaker: "unconnected" });
  assert.notEqual(wallTrouble(unconnected), undefined);
  assert.equal(wallTrouble({ ...unconnected, link: { away: true } } as Facts), undefined);
});

test("the question before a closed sitting names a remote speaker", () => {
  const asked = (name?: string): string => JSON.stringify(decidePrivacy({ id: "B1" } as SittingShape, name));
  assert.match(asked("Lê Thị Hà"), /ask_private_speaker.*Lê Thị Hà/u);
  assert.doesNotMatch(asked(), /ask_private_speaker/u);
});

test("a mute display beside one that plays is named, and hides no frozen picture", () => {
  const differing = { loudspeaker: "unknown", mute: [{ name: "Sân khấu", state: "blocked" }] } as const;
  const f = afar("starting", 0, differing);
  assert.deepEqual(wallTrouble(f), [["desk.display_mute", { names: "Sân khấu" }], ["words.wall_cure_blocked"]]);
  assert.deepEqual(nextAct(f)?.does, NEXT);
  assert.deepEqual(wallTrouble(afar("starting", 0, { ...differing, frozen: [PARTY] }))?.[0], ["words.wall_frozen"]);
});

test("the desk says that those afar hear nothing while the hall sends no sound", () => {
  const audibility = { say: "audibility", loudspeaker: "plays", needed: true, voices: {} } as const;
  const warning = (link: object) => wallWarning(moment({ audibility, link } as Partial<Facts>));
  const unsent = [["desk.hall_silent"], ["desk.hall_unsent_cure"]];
  assert.deepEqual(warning({ connected: [PARTY] }), unsent);
  assert.deepEqual(warning({ connected: [], listening: [PARTY] }), unsent);
  assert.deepEqual(warning({ connected: [PARTY, "room/hall"], recording: "soundless" }), unsent);
  for (const link of [{ connected: [PARTY, "room/hall"] }, { connected: [PARTY], waiting: [PARTY] }, { connected: [] }]) assert.equal(warning(link), undefined);
});
