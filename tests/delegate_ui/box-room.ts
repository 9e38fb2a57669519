// Devices with the real store, ballot machine and arithmetic, before a hub that the test plays and can make lie.
import assert from "node:assert/strict";
import type { TestContext } from "node:test";
import { setImmediate } from "node:timers/promises";
import { signal } from "@preact/signals";
import { type Device, watched } from "../../delegate_ui/src/box/device.ts";
import { Keeper } from "../../delegate_ui/src/box/keeper.ts";
import { Voter } from "../../delegate_ui/src/box/voter.ts";
import type { Outcome } from "../../hub/client/asks.ts";
import { boxCode, electionIn } from "../../hub/client/box/election.ts";
import { hex, unbase64 } from "../../hub/client/box/group.ts";
import { transcriptOf } from "../../hub/client/box/trustee.ts";
import type { Ask, Command, SealingShape, Snapshot, TrusteeShape, VoteBoxShape } from "../../hub/client/protocol.ts";
import type { Memory } from "../../hub/client/storage.ts";
import { createStore } from "../../hub/client/store.ts";
import { createVoting } from "../../hub/client/voting.ts";

const MEMBERS = ["A", "B", "C"];
const PATIENCE_MS = 60_000;
const MEMBER = { present: true, confirmed: false, wiped: false };
export const RECORDED: Outcome = { is: "recorded", number: 1, at: 1 };

export async function soon(holds: () => unknown): Promise<void> {
  for (const end = Date.now() + PATIENCE_MS; !holds(); await setImmediate()) assert.ok(Date.now() < end, String(holds));
}

export class Disk extends Map<string, string> {
  full = false;
  readonly memory: Memory = {
    get: (key) => this.get(key) ?? null,
    set: (key, value) => void (value === undefined ? this.delete(key) : this.full || this.set(key, value)),
  };
}

function pageOf(room: Room, person: string, disk: Disk) {
  const [store, frames, leaving] = [createStore(), [] as Ask[], new AbortController()];
  const voting = createVoting((frame) => frames.push(frame) > 0, store, "ballot", disk.memory);
  const device: Device = {
    live: { parts: store.parts, ballot: voting.ballot, press: voting.press, ask: (command) => room.ask(person, command) },
    fresh: signal(true), tries: signal(0), session: "1", person, memory: watched(disk.memory, signal(0)), gone: leaving.signal,
    fetch: async (what) => room.tamper(room.listAt(person, what)), pause: () => setImmediate(),
  };
  const voter = new Voter(device);
  const close = (): void => { leaving.abort(); voting.stop(); };
  return { person, disk, store, frames, voting, device, voter, keeper: new Keeper(device, () => !voter.pressing.value), close };
}
export type Page = ReturnType<typeof pageOf>;

export class Room {
  readonly pages: Page[] = [];
  readonly asked: (readonly [string, Command])[] = [];
  readonly ballots = new Map<string, { ballot: string; tracker: string }>();
  readonly credentials = new Map<string, { key: string; label: string }>();
  sealing: SealingShape = {
    id: "10", nonce: "ab".repeat(32), stage: "pledging", threshold: 2, order: MEMBERS,
    members: Object.fromEntries(MEMBERS.map((name) => [name, { name, ...MEMBER }])),
  };
  box: VoteBoxShape | undefined;
  outcome = RECORDED;
  tamper = (list: string[]): string[] | undefined => list;

  constructor(t: TestContext) {
    t.after(() => this.pages.forEach((page) => page.close()));
  }

  page(person: string, disk = new Disk()): Page {
    const page = pageOf(this, person, disk);
    this.pages.push(page);
    this.show();
    return page;
  }

  reload(page: Page): Page {
    this.pages.splice(this.pages.indexOf(page), 1)[0]?.close();
    return this.page(page.person, page.disk);
  }

  show(sealing: Partial<SealingShape> = {}, box: Partial<VoteBoxShape> = {}): void {
    [this.sealing, this.box] = [{ ...this.sealing, ...sealing }, this.box && { ...this.box, ...box }];
    const vote = this.box && { id: "20", title: "T", form: "secret", verifiable: true, stage: this.box.code ? "counting" : "open", pressed: this.ballots.size };
    for (const { person, store, voting } of this.pages) {
      const ballot = this.ballots.has(person) ? { vote: "20", number: 1, at: 1, changes: 0 } : undefined;
      const own = { person, may_vote: true, entitled: true, attendance: { kind: "present" }, credential: this.credentials.get(person)?.label, ballot };
      const parts = { own, vote, box: { enrolling: true, past: {}, sealing: this.sealing, vote: this.box } };
      store.takeSnapshot({ number: 1, parts } as unknown as Snapshot);
      voting.looked();
    }
  }

  said<Name extends Command["do"]>(person: string, name: Name) {
    return this.asked.flatMap(([who, one]) => (who === person && one.do === name ? [one as Extract<Command, { do: Name }>] : []));
  }

  async ask(person: string, command: Command): Promise<Outcome> {
    this.asked.push([person, command]);
    await setImmediate();
    if (this.outcome.is !== "recorded") return this.outcome;
    if (command.do === "EnrolCredential") this.credentials.set(person, command);
    if (command.do === "PledgeKey") this.#step(person, command, "pledge", { stage: "dealing" });
    if (command.do === "DealKey") this.#step(person, command, "dealing", { stage: "confirming" });
    if (command.do === "ConfirmKey") this.#step(person, { confirmed: true }, "confirmed", { stage: "sealed", fingerprint: command.fingerprint });
    this.show();
    return RECORDED;
  }

  #step(name: string, change: Partial<TrusteeShape>, sign: keyof TrusteeShape, then: Partial<SealingShape>): void {
    const members = { ...this.sealing.members, [name]: { name, ...MEMBER, ...this.sealing.members[name], ...change } };
    this.sealing = { ...this.sealing, members, ...(Object.values(members).every((one) => one[sign]) ? then : {}) };
  }

  listAt(person: string, what: string): string[] {
    if (this.box === undefined) return MEMBERS.flatMap((who) => this.said(who, "DealKey")[0]?.envelopes[MEMBERS.indexOf(person)] ?? []);
    const [{ roll }, have] = [electionIn(this.box.manifest), what.split("=")[1]];
    return [...this.ballots.values()].map(({ ballot }) => ballot).filter((one) => have?.[roll.indexOf(hex(unbase64(one).subarray(0, 32)))] === "0");
  }

  async pledged(): Promise<readonly [Page, Page, Page]> {
    const members = [this.page("A"), this.page("B"), this.page("C")] as const;
    for (const { keeper } of members) await keeper.create();
    return members;
  }

  async sealed(): Promise<Page> {
    const members = await this.pledged();
    await soon(() => members.every(({ keeper }) => keeper.duty.value === "read"));
    for (const { keeper } of members) await keeper.confirm();
    return members[0];
  }

  /** Returns a member's page. */
  async opened(marks = ["for", "against", "abstain"]): Promise<Page> {
    const member = await this.sealed();
    await soon(() => this.credentials.size === this.pages.length);
    const roll = [...this.credentials.values()].map(({ key }) => key).sort();
    const layout = { columns: marks.map((mark) => ({ mark })), rows: [{ columns: [0, 1, 2], weights: [1, 1, 1], allowed: [1] }] };
    const manifest = JSON.stringify({ format: "ngt1", group: "ristretto255", vote: "20", title: "T", committee: transcriptOf(this.sealing), ...layout, roll });
    const { id, fingerprint } = electionIn(manifest);
    this.box = { vote: "20", election: hex(id), manifest, fingerprint, issued: roll.length, unissued: [], challenges: 0, turned: [], missing: 2, objections: {} };
    this.credentials.clear();
    this.show();
    return member;
  }

  async cast(page: Page, shown = marked(page)): Promise<void> {
    const tracker = await shown;
    page.voter.cast();
    const command = page.frames[0]?.command;
    assert.ok(command?.do === "DropEncryptedBallot");
    this.ballots.set(page.person, { ballot: command.ballot, tracker });
    this.show();
  }

  close(): void {
    const trackers = [...this.ballots.values()].map(({ tracker }) => tracker).sort();
    this.show({}, { trackers, code: boxCode(electionIn(this.box?.manifest ?? ""), trackers), wait: "keys" });
  }
}

/** Returns the tracker of the confirming step. */
export async function marked({ voter }: Page): Promise<string> {
  voter.choice.value = "against";
  await soon(() => voter.tracker.value);
  return voter.tracker.value ?? "";
}
