// A committee member's device, from the sealing to the wiping.
import assert from "node:assert/strict";
import { test } from "node:test";
import { offerOf } from "../../delegate_ui/src/box/duty.ts";
import { type Page, Room, soon } from "./box-room.ts";

const hasKey = (page: Page): boolean => page.disk.has("nghitruong.box.key.1.A");
const offer = ({ keeper }: Page) => keeper.known.value && offerOf(keeper.known.value);

async function objection(room: Room): Promise<string | undefined> {
  await soon(() => room.said("A", "ObjectToBox").length);
  return room.said("A", "ObjectToBox")[0]?.objection;
}

test("envelopes that are late are fetched again, and false ones end the sealing", async (t) => {
  const [slow, lying] = [new Room(t), new Room(t)];
  let fetched = 0;
  slow.tamper = (list) => (++fetched > 6 ? list : fetched % 2 ? undefined : list.slice(1));
  assert.equal((await slow.sealed()).keeper.duty.value, "sealed");
  lying.tamper = (list) => list.map(() => "01".repeat(32));
  await lying.pledged();
  await soon(() => lying.said("A", "RejectSealing")[0]?.fault === "false_key");
});

test("a device that cannot keep a key pledges none", async (t) => {
  const room = new Room(t);
  const { keeper, disk } = room.page("A");
  disk.full = true;
  await keeper.create();
  assert.deepEqual([keeper.mishap.value, room.said("A", "PledgeKey")], ["storage", []]);
});

test("ballots that do not come are no objection, and the box opens once they do", async (t) => {
  const room = new Room(t);
  for (const who of "DE") room.page(who);
  const { keeper } = await room.opened();
  room.tamper = () => undefined;
  for (const page of room.pages) await room.cast(page);
  room.close();
  await soon(() => keeper.scrutiny.value?.starved.value);
  assert.equal(keeper.duty.value, "checking");
  room.tamper = (list) => list.slice(0, 2);
  await soon(() => keeper.duty.value === "open");
  await keeper.open();
  assert.deepEqual([keeper.known.value?.code, room.said("A", "TurnKey").length, room.said("A", "ObjectToBox")], [room.box?.code, 1, []]);
});

test("checking waits while the member confirms a ballot", async (t) => {
  const room = new Room(t);
  const other = room.page("D");
  const { voter, keeper } = await room.opened();
  voter.choice.value = "for";
  await room.cast(other);
  await soon(() => room.pages.filter((page) => page.keeper.scrutiny.value?.checked.value).length >= 2);
  assert.equal(keeper.scrutiny.value?.checked.value, 0);
  voter.choice.value = undefined;
  await soon(() => keeper.scrutiny.value?.checked.value === 1);
});

test("a ballot that comes twice is objected to", async (t) => {
  const room = new Room(t);
  const page = await room.opened();
  room.tamper = (list) => [...list, ...list];
  await room.cast(page);
  assert.equal(await objection(room), "false_ballot");
});

test("a ballot that leaves the box is objected to, and a reload does not offer to open it", async (t) => {
  const room = new Room(t);
  const page = await room.opened();
  await room.cast(page);
  await soon(() => page.keeper.scrutiny.value?.checked.value === 1);
  room.ballots.clear();
  room.close();
  assert.equal(await objection(room), "ballot_dropped");
  const again = room.reload(page);
  await soon(() => again.keeper.duty.value !== "checking");
  assert.deepEqual([again.keeper.duty.value, offer(again)], ["objected", undefined]);
});

test("a newer sealing wipes the key, and an older one does not", async (t) => {
  const room = new Room(t);
  const page = await room.sealed();
  room.show({ id: "9", nonce: "cd", members: {}, order: [] });
  assert.ok(hasKey(page));
  room.show({ id: "11" });
  assert.ok(!hasKey(page));
});

test("only the device that had the key says that it is wiped, also after a reload", async (t) => {
  const room = new Room(t);
  const page = await room.sealed();
  const spare = room.page("A");
  spare.voting.superseded();
  room.show({ stage: "discharged" });
  await soon(() => room.said("A", "WipeKey").length);
  assert.deepEqual([hasKey(page), room.said("A", "WipeKey").length, offer(spare)], [false, 1, { stop: "key" }]);
  room.reload(page);
  await soon(() => room.said("A", "WipeKey").length === 2);
});
