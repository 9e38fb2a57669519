/** Everything this desk holds beside what the hub shows: which panel and which form is open, and what became of an ask. */

import { type ReadonlySignal, type Signal, batch, computed, signal } from "@preact/signals";
import { isFresh, restsFor } from "../../hub/client/link.ts";
import type { Live } from "../../hub/client/live.ts";
import { type Lectern, createLectern } from "../../hub/client/presenting/lectern.ts";
import { createPresented } from "../../hub/client/presenting/presented.ts";
import { type Command, type RefusalReason, PART_NAMES } from "../../hub/client/protocol.ts";
import { typing } from "../../hub/client/reload.ts";
import { setting } from "../../hub/client/storage.ts";
import type { Doing, FollowUp, Opened } from "./asking.ts";
import { type Notebook, createNotebook } from "./body/notebook.ts";
import { changePersonPath } from "./change-person.ts";
import { type Facts, type Shown, SECOND } from "./facts.ts";
import { type Feed, createFeed } from "./feed.ts";
import { createPassed } from "./passed.ts";
import { type Phase, phaseOf } from "./phase.ts";
import { ballotPapers, print } from "./printing.ts";
import { warily } from "./privacy.ts";
import { outcomeText } from "./words.ts";
import { type Explained, explain } from "../../hub/client/why.ts";
import type { Outcome } from "../../hub/client/asks.ts";

/** What stands in the right column: the list the moment is about, or what was chosen instead. */
export type Panel =
  | "phase" | "queue" | "people" | "person" | "speaking" | "microphones" | "devices" | "afar" | "lobby" | "feed" | "notices" | "presiding" | "votes" | "series" | "versions" | "groups" | "promises" | "elections" | "keys" | "print" | "screen" | "legend" | "why";

/** The panel `people` chooses whom to call for an explanation. */
export const EXPLAIN = "explain";
/** The panel `people` lists those who have not spoken. */
export const NOT_SPOKEN = "not_spoken";
/** What the panel `people` chooses somebody for. */
export type Errand = typeof EXPLAIN | "home" | "mandate";

export interface Desk {
  readonly live: Live;
  readonly facts: ReadonlySignal<Facts>;
  readonly phase: ReadonlySignal<Phase>;
  readonly panel: Signal<Panel>;
  /** Whom the panel `person` is about. */
  readonly person: Signal<string>;
  readonly opened: Signal<Opened | undefined>;
  /** The whole agenda stands over the left and the middle. */
  readonly wide: Signal<boolean>;
  /** Why the last ask did nothing. */
  readonly answer: ReadonlySignal<string | undefined>;
  /** The rule behind that, where there is one. */
  readonly answerWhy: ReadonlySignal<Explained | undefined>;
  /** The last thing this desk did was to take something back. */
  readonly undone: ReadonlySignal<boolean>;
  /** What the panel `why` explains. */
  readonly explained: Signal<Explained | undefined>;
  readonly letters: Signal<"on" | "off">;
  /** The hall's own camera and sound. */
  readonly feed: Feed;
  /** The document that is presented, and what a presenter can do. */
  readonly lectern: Lectern;
  readonly notebook: Notebook;
  ask(command: Command): Promise<boolean>;
  /** Stops at the first command that is not recorded. */
  askInTurn(commands: readonly FollowUp[]): Promise<boolean>;
  /** Says what the hub would answer, without asking it. */
  refuse(reason: RefusalReason, values?: Readonly<Record<string, number>>): void;
  run(doing: Doing): void;
  show(panel: Panel, person?: string): void;
  /** Opens the answer to "why not?" beside what is happening; nothing happens where there is none. */
  tellWhy(why: Explained | undefined): void;
  /** Offers this step no more at this desk, until the sitting returns to the item. */
  passOver(step: string): void;
  /** Closes what stands over the rest, one layer at a time. */
  back(): void;
}

/** Long enough to be read twice. */
const ANSWER_MS = 15_000;
/** The hub answers before it sends the change, so a key may still offer what was just done. */
const ECHO_MS = 2000;

function factsOf(live: Live, passedOver: ReadonlySignal<ReadonlySet<string>>, remindedAt: ReadonlySignal<number>, notebook: Notebook): ReadonlySignal<Facts> {
  const typed = computed(() => (notebook.draft.value.text.trim() === "" ? undefined : notebook.draft.value.kind));
  const second = computed(() => Math.floor(live.now.value / SECOND) * SECOND);
  const shown = computed(() => Object.fromEntries(PART_NAMES.map((name) => [name, live.parts[name].value])) as Shown);
  return computed(() => ({
    ...shown.value,
    screens: live.presence.value,
    lost: live.lost.value,
    connectionsUnknown: live.connectionsUnknown.value,
    now: second.value,
    fresh: isFresh(live.link.value),
    rests: restsFor(live.link.value),
    may: live.allowed,
    passedOver: passedOver.value,
    audibility: isFresh(live.link.value) && live.welcome.value?.room === "hall" ? live.media.audibility.value : undefined,
    link: live.media.link.value,
    remindedAt: remindedAt.value,
    typed: typed.value,
    unsentNotes: notebook.unsent.value.length,
    room: live.welcome.value?.room ?? "hall",
  }));
}

/** Asks, and keeps for a while what became of it unless it was simply done. */
export function createAsking(live: Live): Pick<Desk, "ask" | "askInTurn" | "answer" | "answerWhy" | "undone" | "refuse"> & { lacksOnlyReason(command: Command): Promise<boolean> } {
  const last = signal<Outcome | undefined>(undefined);
  const undone = signal(false);
  const doing = new Set<string>();
  let done = { name: "", at: 0 };
  let forget: ReturnType<typeof setTimeout> | undefined;
  const tell = (outcome: Outcome | undefined, command?: Command): void => {
    clearTimeout(forget);
    last.value = outcome;
    undone.value = command?.do === "Undo" && outcome?.is === "recorded";
    if (outcome !== undefined) forget = setTimeout(() => tell(undefined), ANSWER_MS);
  };
  const inRoom = (command: Command): Command => {
    const room = live.welcome.peek()?.room ?? "hall";
    return room === "hall" ? command : { ...command, room };
  };
  /** A second press of the same key does nothing while the first is on its way, and is no failure just after it. */
  const send = async (command: Command): Promise<number | undefined> => {
    const full = inRoom(command);
    const name = JSON.stringify(full);
    if (doing.has(name)) return undefined;
    const echo = done.name === name && performance.now() < done.at + ECHO_MS;
    doing.add(name);
    tell(undefined);
    const outcome = await live.ask(full);
    // What was taken back stays so, also for a press that comes between the answer and the patch.
    if (command.do !== "Undo" || outcome.is !== "recorded") doing.delete(name);
    if (outcome.is === "recorded") done = { name, at: performance.now() };
    if (!(echo && outcome.is === "refused")) tell(outcome, command);
    return outcome.is === "recorded" ? outcome.number : undefined;
  };
  const askInTurn = async (commands: readonly FollowUp[]): Promise<boolean> => {
    let recorded: number | undefined = 0;
    for (const command of commands) {
      recorded = await send(typeof command === "function" ? command(recorded) : command);
      if (recorded === undefined) return false;
    }
    return true;
  };
  const ask = (command: Command): Promise<boolean> => askInTurn([command]);
  const lacksOnlyReason = async (command: Command): Promise<boolean> => {
    const outcome = await live.ask(inRoom(command));
    const refused = outcome.is === "refused" && outcome.reason !== "reason_needed";
    tell(refused ? outcome : undefined);
    return !refused;
  };
  const answer = computed(() => last.value && outcomeText(last.value));
  const answerWhy = computed(() => (last.value?.is === "refused" ? explain(last.value, live.parts.session.value?.citations) : undefined));
  return { ask, askInTurn, answer, answerWhy, undone, lacksOnlyReason, refuse: (reason, values = {}) => tell({ is: "refused", reason, values }) };
}

function momentOf(f: Facts): string {
  return [f.fresh, phaseOf(f), f.agenda?.under_way, f.vote?.id, f.vote?.stage].join();
}

export function createDesk(live: Live): Desk {
  const passed = createPassed(computed(() => live.parts.agenda.value?.under_way));
  const remindedAt = signal(0);
  const notebook = createNotebook(live, typing);
  const facts = factsOf(live, passed.steps, remindedAt, notebook);
  const panel = signal<Panel>("phase");
  const person = signal("");
  const opened = signal<Opened | undefined>(undefined);
  const wide = signal(false);
  const explained = signal<Explained | undefined>(undefined);
  let askedFrom: Panel = "phase";
  const { ask, askInTurn, answer, answerWhy, undone, refuse, lacksOnlyReason } = createAsking(live);
  // An answer to "why?" holds for its moment: beside the next result it would read as that one's reason.
  computed(() => momentOf(facts.value)).subscribe(() => {
    if (panel.peek() === "why") panel.value = askedFrom;
  });
  const show = (next: Panel, whom = ""): void => batch(() => {
    panel.value = next;
    person.value = whom;
  });
  const withNoteForm = (use: (form: HTMLFormElement | null) => void): void => {
    show("phase");
    requestAnimationFrame(() => use(document.querySelector("#note-form")));
  };
  const open = (what: Opened): void => {
    switch (what.is) {
      case "explain": return show("people", EXPLAIN);
      case "papers": {
        const number = live.welcome.peek()?.session;
        return location.assign(facts.peek().session?.host ? `/office/meetings/${number}` : `/office/sessions/${number}/minutes`);
      }
      case "printBallots":
        // If the browser blocks the window, the step stays on the gold key.
        if (print(ballotPapers(facts.peek()))) passed.add(what.step);
        return;
      case "changePerson": return location.assign(changePersonPath(facts.peek(), live.welcome.peek()?.session));
      case "saveNote": return withNoteForm((form) => form?.querySelector<HTMLElement>("[type=submit]")?.click());
      case "saveHands": {
        // A document or the whole agenda may have taken the form's place.
        const submit = document.querySelector<HTMLElement>("#hands-form [type=submit]");
        return submit && !wide.peek() ? submit.click() : open({ is: "count" });
      }
      case "conclude":
        notebook.begin("conclusion");
        return withNoteForm((form) => form?.querySelector("textarea")?.focus());
      case "ask":
        if (what.asking.tryFirst) void lacksOnlyReason(what.asking.run("")).then((may) => { if (may) opened.value = what; });
        else opened.value = what;
        return;
      default: opened.value = what;
    }
  };
  return {
    live, notebook, facts, panel, person, opened, wide, answer, answerWhy, undone, explained, ask, askInTurn, refuse,
    phase: computed(() => phaseOf(facts.value)),
    feed: createFeed(live, panel),
    lectern: createLectern(live, createPresented(live, "desk"), "desk", outcomeText),
    letters: setting("nghitruong.letters", ["on", "off"]),
    run(wanted) {
      const what = warily(facts.peek(), wanted);
      if ("command" in what) void ask(what.command);
      else if ("remind" in what) {
        live.media.say({ say: "remind", party: what.remind, switch: what.switch === true });
        remindedAt.value = live.hubNow();
      } else open(what.open);
    },
    show,
    passOver: (step) => passed.add(step),
    tellWhy: (why) => batch(() => {
      if (why === undefined) return;
      explained.value = why;
      wide.value = false;
      if (panel.peek() !== "why") askedFrom = panel.peek();
      panel.value = "why";
    }),
    back() {
      if (wide.peek()) wide.value = false;
      else panel.value = panel.peek() === "person" ? "people" : panel.peek() === "why" ? askedFrom : "phase";
    },
  };
}
