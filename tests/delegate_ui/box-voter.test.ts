// A delegate's device in a verifiable vote.
import assert from "node:assert/strict";
import { test } from "node:test";
import { RECORDED, Room, marked, soon } from "./box-room.ts";

test("enrolling gives up after six tries of one command, until it is asked to try again", async (t) => {
  const room = new Room(t);
  room.outcome = { is: "unknown" };
  const { voter, device } = room.page("D");
  await soon(() => voter.unready.value);
  room.outcome = RECORDED;
  device.tries.value += 1;
  await soon(() => room.credentials.has("D"));
  const sent = room.said("D", "EnrolCredential");
  assert.deepEqual([sent.length, new Set(sent).size, voter.unready.value], [7, 1, undefined]);
});

test("a refusal for want of HTTPS is told at once, and a superseded device does not enrol", async (t) => {
  const room = new Room(t);
  room.outcome = { is: "refused", reason: "secret_needs_https", values: {} };
  room.page("E").voting.superseded();
  const { voter } = room.page("D");
  await soon(() => voter.unready.value === room.outcome);
  assert.deepEqual(room.asked.map(([who]) => who), ["D"]);
});

test("one encrypted ballot leaves, also after a refusal and a reload, and no choice is sent or kept", async (t) => {
  const room = new Room(t);
  const page = await room.opened();
  page.voting.press("against");
  page.voting.press("sheet:yx");
  await marked(page);
  page.voter.cast();
  const [first] = page.frames;
  assert.ok(first?.command.do === "DropEncryptedBallot");
  page.voting.answered({ say: "refusal", id: first.id, reason: "box_false_ballot", values: {} });
  assert.deepEqual([page.voter.stand.value, page.voter.choice.value, page.frames.length], ["handed", undefined, 1]);
  page.voter.send();
  assert.deepEqual([...page.frames, ...room.reload(page).frames].map((one) => one.command), Array(3).fill(first.command));
  assert.doesNotMatch([...page.disk.values()].join(), /against/u);
});

test("a choice that was looked over and then changed is not the one cast", async (t) => {
  const room = new Room(t);
  const page = await room.opened();
  await marked(page);
  await page.device.pause(0);
  page.voter.choice.value = "for";
  await room.cast(page, Promise.resolve(page.voter.tracker.value ?? ""));
  room.close();
  await soon(() => page.keeper.duty.value !== "checking");
  assert.equal(page.keeper.known.value?.code, room.box?.code);
});

test("the opening brings the next credential, and casting brings none", async (t) => {
  const room = new Room(t);
  const page = await room.opened();
  await soon(() => room.credentials.has("A"));
  await room.cast(page);
  await soon(() => page.keeper.scrutiny.value?.checked.value === 1);
  assert.equal(room.said("A", "EnrolCredential").length, 2);
});

test("a ballot that cannot be stored is not sent, and a fresh paper follows", async (t) => {
  const room = new Room(t);
  const page = await room.opened();
  const tracker = await marked(page);
  page.disk.full = true;
  page.voter.cast();
  assert.deepEqual([page.frames, page.voter.forgetful.value], [[], true]);
  page.disk.full = false;
  await room.cast(page);
  assert.notEqual(room.ballots.get("A")?.tracker, tracker);
});

test("no paper is made for another question, roll, digest or committee", async (t) => {
  assert.equal((await new Room(t).opened(["for", "for", "abstain"])).voter.stand.value, "misfit");
  const room = new Room(t);
  const { voter } = await room.opened();
  const { sealing, box } = room;
  for (const [keys, lie] of [[{}, { issued: 2 }], [{}, { election: "00" }], [{}, { manifest: "{" }], [{ fingerprint: "X" }, {}]] as const) {
    assert.equal(voter.stand.value, "blank");
    room.show(keys, lie);
    assert.equal(voter.stand.value, "misfit");
    room.show(sealing, box);
  }
});

test("an acknowledged ballot that is missing is found out, though the hub denies it after a reload", async (t) => {
  const room = new Room(t);
  const page = await room.opened();
  await room.cast(page);
  room.ballots.clear();
  room.close();
  const { finding, current } = room.reload(page).voter.receipts;
  assert.equal(finding.value, "dropped");
  room.show({}, { trackers: [current.value?.tracker ?? ""] });
  assert.equal(finding.value, "false_list");
});

test("a ballot that never arrived is no accusation", async (t) => {
  const room = new Room(t);
  const page = await room.opened();
  await marked(page);
  page.voter.cast();
  room.close();
  assert.equal(page.voter.receipts.finding.value, "never_in");
});
