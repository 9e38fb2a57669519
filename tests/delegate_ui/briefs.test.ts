// Briefs without a screen: when they are asked for, what may be shown, and what may be kept.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as settled } from "node:timers/promises";
import { copyOf, isUnplanned, planBriefs } from "../../delegate_ui/src/documents/offline/briefs.ts";
import { createReader } from "../../delegate_ui/src/documents/reader.ts";
import type { Brief, Line, Part, PartName } from "../../hub/client/documents/brief.ts";
import { Gone, type Shelf, type ShelvedDocument, hubSource } from "../../hub/client/documents/shelf.ts";

const ITEM = "28";

function paper(offline: ShelvedDocument["offline"], ...ids: number[]): ShelvedDocument {
  const versions = ids.map((id, index) => ({ id, number: index + 1, pages: 1, reason: "", opened: true }));
  return { id: ids[0] ?? 0, item: ITEM, kind: "report", number: "", day: null, title: "", body: "", offline, versions };
}

function shelfOf(...documents: ShelvedDocument[]): Shelf {
  return { session: 1, person: "D07", onPaper: [], documents, token: "" };
}

function part(name: PartName, version: number, quoted = version): Part {
  const texts = { key: name, label: "", where: "", path: "", aside_label: "", aside: "" };
  const flags = { quoted: true, scanned: false, is_point: false, unanswered: false, hidden: false };
  const line: Line = { ...texts, ...flags, pieces: [["Không thu phí.", ""]], lead: [], version: quoted, page: 1, y: 0 };
  return { name, title: name, notes: [], lines: [line], shown: 3, total: 1, version, source: "" };
}

const [DRAFT, APPRAISAL] = [paper("always", 1, 2), paper("always", 3)];
const BRIEF: Brief = {
  item: ITEM,
  parts: [part("decisions", 2), part("changes", 2), part("appraisal", 3), part("petitions", 0)],
  preparing: false,
};

/** A reader with the brief on its screen, and a hub whose answers the test sets. */
async function watching(answer = (): Promise<Brief> => Promise.resolve(BRIEF)) {
  const hub = { shelf: shelfOf(DRAFT, APPRAISAL), answer, asked: 0 };
  const reader = createReader({
    ...hubSource("seat"),
    shelf: () => Promise.resolve({ ...hub.shelf }),
    brief() {
      hub.asked += 1;
      return hub.answer();
    },
  });
  await reader.refresh();
  const stop = reader.briefs.watch(ITEM);
  await settled();
  const shelve = async (shelf = hub.shelf): Promise<void> => {
    hub.shelf = shelf;
    await reader.refresh();
    await settled();
  };
  const shown = (): string => reader.briefs.of(ITEM).parts.reduce((all, { name }) => `${all} ${name}`.trim(), "");
  return { hub, reader, stop, shelve, shown };
}

const never = (): Promise<Brief> => new Promise(() => undefined);
const failing = (): Promise<Brief> => Promise.reject(new Error("503"));

test("a brief is asked for with every shelf, but not during a vote or off the screen", async () => {
  const { hub, reader, stop, shelve } = await watching();
  await shelve();
  assert.equal(hub.asked, 2);
  reader.covered.value = true;
  await shelve();
  reader.covered.value = false;
  stop();
  await shelve();
  assert.equal(hub.asked, 2);
  reader.briefs.watch(ITEM);
  assert.equal(hub.asked, 3);
});

for (const [change, shelf, left] of [
  ["a withdrawal", shelfOf(DRAFT), "decisions changes petitions"],
  ["a new version", shelfOf(paper("always", 1, 2, 4), APPRAISAL), "appraisal petitions"],
  ["the loss of the compared version", shelfOf(paper("always", 2), APPRAISAL), "decisions appraisal petitions"],
  ["a secrecy mark", { ...shelfOf(DRAFT, APPRAISAL), onPaper: [ITEM] }, ""],
] as const) {
  test(`${change} takes its lines away before the hub has answered`, async () => {
    const { hub, shelve, shown } = await watching();
    assert.equal(shown(), "decisions changes appraisal petitions");
    hub.answer = never;
    await shelve(shelf);
    assert.equal(shown(), left);
  });
}

test("a closed sitting forgets the brief, and an answer that was under way", async () => {
  const { hub, reader, shelve } = await watching();
  let arrive: (brief: Brief) => void = () => undefined;
  hub.answer = () => new Promise((resolve) => (arrive = resolve));
  await shelve();
  reader.closedItem.value = ITEM;
  arrive(BRIEF);
  await settled();
  reader.closedItem.value = undefined;
  assert.equal(reader.briefs.of(ITEM).is, "loading");
});

test("a failure is no empty brief and leaves the last answer, while a refusal takes it away", async () => {
  const { hub, reader, shelve } = await watching(failing);
  const states = [reader.briefs.of(ITEM).is];
  for (const answer of [() => Promise.resolve(BRIEF), failing, () => Promise.reject(new Gone())]) {
    hub.answer = answer;
    await shelve();
    states.push(reader.briefs.of(ITEM).is);
  }
  assert.deepEqual(states, ["failed", "shown", "shown", "none"]);
});

test("a brief that is being prepared is asked for again until it is ready", async ({ mock }) => {
  mock.timers.enable({ apis: ["setTimeout"] });
  const { hub, reader } = await watching(() => Promise.resolve({ item: ITEM, parts: [], preparing: true }));
  assert.equal(reader.briefs.of(ITEM).is, "preparing");
  hub.answer = () => Promise.resolve(BRIEF);
  for (const _ of [1, 2]) {
    mock.timers.tick(4000);
    await settled();
  }
  assert.deepEqual([reader.briefs.of(ITEM).is, hub.asked], ["shown", 2]);
});

test("a brief that is ahead of the shelf fetches the shelf, and only once", async () => {
  const { hub, reader, stop, shown } = await watching();
  stop();
  hub.shelf = shelfOf(paper("always", 1, 2, 4));
  hub.answer = () => Promise.resolve({ ...BRIEF, parts: [part("decisions", 4), part("appraisal", 99)] });
  reader.briefs.watch(ITEM);
  await settled();
  assert.deepEqual([shown(), hub.asked], ["decisions", 3]);
});

test("a copy holds no line of a paper that may not be kept", () => {
  const shelf = shelfOf(paper("never", 1, 2), APPRAISAL);
  const versions = planBriefs(shelf, false).get(ITEM)?.versions ?? [];
  const copy = copyOf({ ...BRIEF, parts: [...BRIEF.parts, part("shortcomings", 3, 1)] }, versions);
  assert.deepEqual([copy.copy, ...copy.parts.map(({ name }) => name)], ["partial", "appraisal", "petitions"]);
});

test("a copy is unwanted once its papers or their rules change", () => {
  const shelf = shelfOf(DRAFT, paper("session", 3));
  const name = planBriefs(shelf, false).get(ITEM)?.name ?? "";
  assert.equal(isUnplanned(planBriefs(shelf, false), name), false);
  for (const plan of [
    planBriefs(shelf, true),
    planBriefs({ ...shelf, onPaper: [ITEM] }, false),
    planBriefs(shelfOf(DRAFT, paper("never", 3)), false),
    planBriefs(shelfOf(DRAFT, paper("session", 3, 4)), false),
  ]) {
    assert.deepEqual([isUnplanned(plan, name), isUnplanned(plan, "3/version")], [true, false]);
  }
});
