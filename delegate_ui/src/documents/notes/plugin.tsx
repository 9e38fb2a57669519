/** Adds a person's own notes and reading place to a reader. The screen imports notes.css. */

import { computed, effect } from "@preact/signals";
import type { ComponentChildren, JSX } from "preact";
import type { ShelvedDocument } from "../../../../hub/client/documents/shelf.ts";
import type { Plugin } from "../plugin.ts";
import type { Reader } from "../reader.ts";
import { ExportNotice } from "./Export.tsx";
import { type Notes, PANEL, createNotes } from "./notes.ts";
import { NotesPanel } from "./NotesPanel.tsx";
import { Overlay, highlightsOn, marginOf } from "./Overlay.tsx";
import { keepPlace, placeIn, resuming } from "./place.ts";
import { createStorage } from "./storage.ts";
import { type PadProps, ToolStrip } from "./ToolStrip.tsx";
import { say } from "./words.ts";

export function plugNotes(reader: Reader): Notes {
  const notes = createNotes(reader, createStorage());
  const open = computed(() => reader.panel.value === PANEL);
  const withPad = (draw: (props: PadProps) => JSX.Element): ComponentChildren => {
    const [pad, version] = [notes.pad.value, reader.version.value];
    return pad && version && draw({ notes, pad, version });
  };
  keepPlace(reader, notes.book);
  putToolsAway(notes);
  reader.plug({
    act: () => ({ id: PANEL, icon: "pen", label: say("notebook.tool"), onAct: () => { reader.panel.value = PANEL; } }),
    strip: () => <><ExportNotice notes={notes} />{open.value && withPad((props) => <ToolStrip {...props} />)}</>,
    overlay: (_, page) => withPad((props) => <Overlay {...props} page={page} />),
    marks: (page) => highlightsOn(notes, page),
    margin: (page) => marginOf(notes, page),
    panel: { name: PANEL, label: () => say("notebook.title"), draw: () => withPad((props) => <NotesPanel {...props} />) },
    remark: (document) => remarkOn(notes, document),
    searchable: () => searchable(notes),
    resume: resuming(reader, notes.book),
    takesTouch: () => notes.pad.value?.tool.value !== undefined,
    putAway: () => putAway(notes),
  });
  return notes;
}

/** With another panel or document a finger scrolls again. A vote changes neither, so the tool outlasts it. */
function putToolsAway(notes: Notes): void {
  const { reader } = notes;
  const version = computed(() => reader.place.value?.version);
  effect(() => {
    void [reader.panel.value, version.value];
    putAway(notes);
  });
}

function putAway({ pad }: Notes): void {
  const own = pad.peek();
  if (own) [own.tool.value, own.typing.value] = [undefined, undefined];
}

function remarkOn({ book, marks }: Notes, { id, versions }: ShelvedDocument): string | undefined {
  const newest = versions.at(-1);
  const page = placeIn(book.value, newest?.id ?? 0)?.page ?? 1;
  const count = marks.value.filter(({ document }) => document === id).length;
  const reading = page > 1 && page < (newest?.pages ?? 0) && say("notebook.reading", { page });
  return [reading, count > 0 && say("notebook.count", { count })].filter(Boolean).join(" · ") || undefined;
}

/** A note on a withdrawn version leads to the newest one. */
function searchable({ reader, marks }: Notes): ReturnType<NonNullable<Plugin["searchable"]>> {
  return marks.value.flatMap(({ version, document, note: { page, text } }) => {
    const versions = reader.shelf.value?.documents.find(({ id }) => id === document)?.versions ?? [];
    const to = versions.find(({ id }) => id === version) ?? versions.at(-1);
    return text && to ? [{ version: to.id, page: Math.min(page, to.pages), text, label: say("notebook.title") }] : [];
  });
}
