/** The note being typed and those not yet recorded. Both survive a lost link and a reload. */

import { type ReadonlySignal, computed, effect, signal, untracked } from "@preact/signals";
import { newId } from "../../../hub/client/ids.ts";
import type { Live } from "../../../hub/client/live.ts";
import { draftMemory } from "../../../hub/client/owner/drafts.ts";
import type { Note, NoteKind, WriteNote } from "../../../hub/client/protocol.ts";
import type { Memory } from "../../../hub/client/storage.ts";
import { outcomeText, say } from "../words.ts";

export type Draft = Required<Omit<WriteNote, "do" | "room">>;

/** `id` is the command's, so a note that is sent twice is recorded once. */
export interface Unsent {
  readonly id: string;
  readonly draft: Draft;
  /** Typed in closed sitting. The hub keeps a note private only if it arrives during that time. */
  readonly closed: boolean;
  readonly refusal?: string | undefined;
}

interface Stored {
  readonly draft: Partial<Draft>;
  readonly closed: boolean;
  readonly unsent: readonly Unsent[];
}

export interface Notebook {
  /** Until it has text, it follows the current item and speaker. */
  readonly draft: ReadonlySignal<Draft>;
  readonly unsent: ReadonlySignal<readonly Unsent[]>;
  change(changes: Partial<Draft>): void;
  save(): void;
  discard(): void;
  /** These three first save what is being typed. */
  begin(kind: NoteKind): void;
  edit(note: Note): void;
  correct(refused: Unsent): void;
}

const EMPTY: Stored = { draft: {}, closed: false, unsent: [] };
const BLANK: Draft = { text: "", kind: "note", item: "", speaker: "", assignee: "", due: "", note: "", version: 0 };
const TEMPORARY: ReadonlySet<string> = new Set([
  "stale",
  "busy",
  "record_unreachable",
  "copy_missing",
  "disk_full",
  "disk_unwritable",
]);
const RETRY_MS = 2000;
export const MAX_UNSENT = 500;

function load(memory: Memory, key: string): Stored {
  try {
    return { ...EMPTY, ...JSON.parse(memory.get(key) ?? "{}") };
  } catch {
    return EMPTY;
  }
}

function commandOf(draft: Draft): WriteNote {
  const unused = { note: { assignee: "", due: "" }, conclusion: { speaker: "" }, promise: {} };
  return { do: "WriteNote", ...draft, ...unused[draft.kind] };
}

export function createNotebook(
  live: Pick<Live, "parts" | "welcome" | "ask" | "fresh">,
  isTyping: () => boolean,
  memory = draftMemory,
): Notebook {
  const key = computed(() => `nghitruong.notes.${live.welcome.value?.session}.${live.welcome.value?.person}`);
  const item = computed(() => live.parts.agenda.value?.under_way ?? "");
  const speaker = computed(() => live.parts.floor.value?.speech?.person ?? "");
  const closed = computed(() =>
    Object.values(live.parts.session.value?.sittings ?? {}).some((sitting) => sitting.closed),
  );
  const stored = signal(EMPTY);
  const sending = signal(false);
  const draft = computed(() => ({ ...BLANK, item: item.value, speaker: speaker.value, ...stored.value.draft }));
  const unsent = computed(() => stored.value.unsent);

  const store = (changes: Partial<Stored>): void => {
    const next = { ...stored.peek(), ...changes };
    next.closed = Boolean(next.draft.text) && (next.closed || closed.peek());
    memory.set(key.peek(), next.draft.text || next.unsent.length > 0 ? JSON.stringify(next) : undefined);
    stored.value = next;
  };
  const saveAndStart = (next: Partial<Draft>, waiting = unsent.peek()): void => {
    const typed =
      draft.peek().text.trim() === "" ? [] : [{ id: newId(), draft: draft.peek(), closed: stored.peek().closed }];
    if (waiting.length + typed.length <= MAX_UNSENT)
      store({ draft: next, closed: false, unsent: [...waiting, ...typed] });
  };
  const without = (id: string): readonly Unsent[] => unsent.peek().filter((other) => other.id !== id);
  const hold = (entry: Unsent, refusal: string | undefined): void =>
    store({ unsent: [...without(entry.id), { ...entry, refusal }] });
  const send = async (entry: Unsent): Promise<void> => {
    if (entry.closed && !closed.peek()) return hold(entry, say("laptop.typed_in_private"));
    sending.value = true;
    const outcome = await live.ask(commandOf(entry.draft), entry.id);
    if (outcome.is === "recorded") store({ unsent: without(entry.id) });
    else if (outcome.is === "refused" && !TEMPORARY.has(outcome.reason)) hold(entry, outcomeText(outcome));
    else await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    sending.value = false;
  };

  key.subscribe((name) => {
    stored.value = load(memory, name);
  });
  // Two tabs share one notebook. Otherwise each would overwrite the other's unsent notes.
  globalThis.addEventListener?.("storage", (event) => {
    if (event.key === key.peek()) stored.value = load(memory, event.key);
  });
  effect(() => {
    const next = unsent.value.find(({ refusal }) => refusal === undefined);
    if (next && !sending.value && live.fresh()) untracked(() => void send(next));
  });
  // Calling the next speaker or item saves the note, unless somebody else did so in the middle of a sentence.
  let before: string | undefined;
  computed(() => live.parts.notes.value && `${item.value} ${speaker.value}`).subscribe((moment) => {
    const { text, kind, note } = draft.peek();
    if (before && moment && (text === "" || (kind === "note" && note === "" && !isTyping()))) saveAndStart({});
    before = moment;
  });

  return {
    draft,
    unsent,
    change: (changes) => store({ draft: { ...(changes.text ? draft.peek() : stored.peek().draft), ...changes } }),
    save: () => saveAndStart({ kind: draft.peek().kind }),
    discard: () => store({ draft: {} }),
    begin: (kind) => saveAndStart({ kind }),
    edit: ({ id, author: _author, at: _at, ...fields }) => saveAndStart({ ...BLANK, ...fields, note: id }),
    correct(refused) {
      const current = live.parts.notes.peek()?.notes[refused.draft.note];
      saveAndStart({ ...refused.draft, note: current?.id ?? "", version: current?.version ?? 0 }, without(refused.id));
    },
  };
}
