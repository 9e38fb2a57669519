/** What a person does to their notes, and taking it back. Every change is in the outbox at once. */

import { type ReadonlySignal, batch, computed, signal } from "@preact/signals";
import type { Version } from "../../../../hub/client/documents/shelf.ts";
import { newId } from "../../../../hub/client/ids.ts";
import { type Sheet, type Span, anchorNear, anchorOf, boxesOf } from "./anchors.ts";
import { continues, isIn, middleOf, movedTo, touches } from "./ink.ts";
import type { Shown } from "./moving.ts";
import { type Address, MOST, type Note, type Own, type Point, type Stroke, keyOf } from "./note.ts";
import type { Notebook } from "./notebook.ts";

export type Tool = "highlight" | "ink" | "erase";

/** The notes before and after one act: a stroke, a wipe, a spell of typing. */
type Step = readonly { readonly at: Address; readonly was: Note | null; readonly now: Note | null }[];

const MOST_STEPS = 100;

const contentOf = (note: Note | null | undefined): string => JSON.stringify([note?.text ?? "", note?.strokes ?? []]);
const addressIn = (version: Version): Address => ({ id: newId(), version: version.id, document: version.document.id });

export class Pad {
  readonly book: Notebook;
  readonly tool = signal<Tool | undefined>(undefined);
  /** The key of the note chosen in the list. */
  readonly current = signal<string | undefined>(undefined);
  /** The note whose text is being typed; a new one is saved with its first letter. */
  readonly typing = signal<(Address & { readonly note: Note }) | undefined>(undefined);
  /** Texts that are too long to save, by their note's key. Each reopens its editor until it is shortened or discarded. */
  readonly unsaved = signal<ReadonlyMap<string, { readonly own: Address & { readonly note: Note }; readonly text: string }>>(new Map());
  readonly full: ReadonlySignal<boolean>;
  private readonly steps = signal<readonly Step[]>([]);
  private begins = true;
  private lastInk: Address | undefined;

  constructor(book: Notebook) {
    this.book = book;
    this.full = computed(() => book.all.value.size >= MOST.notes);
  }

  /** What follows is undone as one. */
  begin(): void {
    this.begins = true;
  }

  highlight(version: Version, sheet: Sheet, span: Span): Address & { note: Note } {
    const note = { kind: "highlight", ...anchorOf(sheet, span), boxes: boxesOf(sheet.paragraphs.flat().slice(...span)) } as const;
    const at = addressIn(version);
    this.change(at, note);
    this.current.value = keyOf(at);
    return { ...at, note };
  }

  draw(version: Version, sheet: Sheet, stroke: Stroke): void {
    const last = this.lastInk?.version === version.id ? this.find(this.lastInk) : undefined;
    const joins = last?.note.kind === "ink" && last.note.page === sheet.page && continues(last.note, stroke);
    this.lastInk = joins ? last : addressIn(version);
    const note = joins ? last.note : ({ kind: "ink", ...anchorNear(sheet, middleOf(stroke)) } as const);
    this.change(this.lastInk, { ...note, strokes: [...(joins ? last.note.strokes ?? [] : []), stroke] });
  }

  /** Takes whole strokes and highlights, but never typed words. */
  erase(shown: readonly Shown[], page: number, points: readonly Point[]): void {
    for (const { own, at } of shown) {
      if (typeof at === "string") continue;
      const { strokes = [], boxes: _, ...bare } = own.note;
      const hit = at.page === page ? movedTo(own.note, at.y).map((stroke) => points.some((point) => touches(stroke, point))) : [];
      const left = strokes.filter((__, index) => !hit[index]);
      const boxed = at.boxes[page - at.page]?.some((box) => points.some((point) => isIn(point, box)));
      if (left.length === strokes.length && !boxed) continue;
      this.change(own, left.length > 0 ? { ...bare, strokes: left } : bare.text ? { ...bare, kind: "text" } : null);
    }
  }

  writeAt(version: Version, sheet: Sheet, point: Point): void {
    this.edit({ ...addressIn(version), note: { kind: "text", ...anchorNear(sheet, point) } });
  }

  edit(own: Address & { note: Note }): void {
    this.begin();
    this.typing.value = own;
    this.current.value = keyOf(own);
  }

  setUnsaved(own: Address & { note: Note }, text: string | undefined): void {
    const unsaved = new Map(this.unsaved.peek());
    if (text === undefined) unsaved.delete(keyOf(own));
    else unsaved.set(keyOf(own), { own, text });
    this.unsaved.value = unsaved;
  }

  type(text: string, at = this.typing.peek()): void {
    if (at === undefined) return;
    const note = { ...(this.find(at) ?? at).note, text };
    batch(() => {
      this.typing.value = { ...at, note };
      this.change(at, note.kind === "text" && text === "" ? null : note);
    });
  }

  remove(at: Address): void {
    this.begin();
    this.typing.value = undefined;
    this.change(at, null);
  }

  mayUndo(document: number): boolean {
    return this.steps.value.some(([first]) => first?.at.document === document);
  }

  /** A note that another device has changed since is left as it is. */
  undo(document: number): void {
    const step = this.steps.peek().filter(([first]) => first?.at.document === document).at(-1) ?? [];
    const untouched = step.filter(({ at, now }) => contentOf(this.find(at)?.note) === contentOf(now));
    this.begin();
    batch(() => {
      this.typing.value = undefined;
      this.steps.value = this.steps.peek().filter((one) => one !== step);
      for (const { at, was } of untouched) this.book.put(at, was);
    });
  }

  find(at: Address): Own | undefined {
    return this.book.all.value.get(keyOf(at));
  }

  private change({ id, version, document }: Address, note: Note | null): void {
    const at = { id, version, document };
    const steps = this.begins ? [...this.steps.peek(), []] : this.steps.peek();
    const step = steps.at(-1) ?? [];
    const earlier = step.find((one) => keyOf(one.at) === keyOf(at));
    const was = earlier ? earlier.was : this.find(at)?.note ?? null;
    this.begins = false;
    batch(() => {
      this.steps.value = [...steps.slice(-MOST_STEPS, -1), [...step.filter((one) => one !== earlier), { at, was, now: note }]];
      this.book.put(at, note);
    });
  }
}
