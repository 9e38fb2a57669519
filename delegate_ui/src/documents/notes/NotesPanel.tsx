/** My notes on the open document as a list, or the one that I am typing. */

import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { NoteField } from "./NoteField.tsx";
import { Key } from "../../../../hub/client/parts/Key.tsx";
import { exportNotes } from "./Export.tsx";
import type { Shown } from "./moving.ts";
import { type Address, MOST, type Note, keyOf } from "./note.ts";
import { type PadProps, SavingNotice } from "./ToolStrip.tsx";
import { say } from "./words.ts";

/** A note opens with some lines above it. */
const ABOVE = 400;

const placeName = ({ page, clause }: { page: number; clause?: string }): string => [say("notebook.page", { page }), clause].filter(Boolean).join(", ");

export function NotesPanel(props: PadProps): JSX.Element {
  const { notes, pad, version } = props;
  const shown = notes.shown.value;
  const open = [pad.typing.value, ...[...pad.unsaved.value.values()].map(({ own }) => own)];
  const typing = open.find((own) => own?.document === version.document.id);
  if (typing) return <Editor key={keyOf(typing)} {...props} own={typing} />;
  const gone = shown.filter(({ at }) => at === "gone");
  const rows = (some: readonly Shown[]): JSX.Element[] => some.map((one) => <Row key={keyOf(one.own)} {...props} {...one} />);
  return (
    <>
      <div class="ph"><h2>{say("notebook.title")}</h2><small>{shown.length}</small></div>
      <p class="nt-private">{say("notebook.private")}</p>
      <SavingNotice notes={notes} />
      {shown.length === 0 && <p class="nt-empty">{say("notebook.empty")}</p>}
      {shown.length > 0 && (
        <ul class="rd-list nt-list">
          {rows(shown.filter(({ at }) => at !== "gone"))}
          {gone.length > 0 && <li class="nt-gone"><h3>{say("notebook.gone", { number: version.number })}</h3></li>}
          {rows(gone)}
          <li><div class="nt-keys"><Key look="plain" icon="download" onPress={() => void exportNotes(notes, version.document.id)}>{say("notebook.export")}</Key></div></li>
        </ul>
      )}
    </>
  );
}

function Row({ notes, pad, version, own, at }: PadProps & Shown): JSX.Element {
  const row = useRef<HTMLLIElement>(null);
  const current = pad.current.value === keyOf(own);
  useLayoutEffect(() => { if (current) row.current?.scrollIntoView({ block: "nearest" }); }, [current]);
  const go = (): void => {
    pad.current.value = keyOf(own);
    if (typeof at !== "string") notes.reader.turn(at.page, Math.max(0, at.y - ABOVE));
  };
  const { text, quote, kind } = own.note;
  const quoted = quote && (typeof at === "string" || at.changed || (kind === "highlight" && !text));
  return (
    <li ref={row}>
      <button type="button" aria-current={current} onClick={go}>
        <span class="nt-where">{whereOf(notes, { own, at }, version.number)}</span>
        {(text || kind === "ink") && <span class="nt-text">{text || say("notebook.stroke")}</span>}
        {quoted && <q>{quote}</q>}
      </button>
      {current && (
        <div class="nt-keys">
          <Key look="plain" icon="pen" onPress={() => { notes.reader.wrote(); pad.edit(own); }}>{say(text ? "notebook.edit" : "notebook.add_text")}</Key>
          <Key look="plain" icon="close" onPress={() => pad.remove(own)}>{say("notebook.delete")}</Key>
        </div>
      )}
    </li>
  );
}

function whereOf({ reader }: PadProps["notes"], { own, at }: Shown, open: number): string {
  if (at === "seeking") return say("notebook.seeking", { number: open });
  const copy = own.id.includes("~") && say("notebook.other_device");
  if (at !== "gone") return [placeName(at), at.changed && say("notebook.changed"), copy].filter(Boolean).join(" · ");
  const number = reader.document.value?.versions.find(({ id }) => id === own.version)?.number;
  return [number ? say("notebook.version", { number }) : say("notebook.other_version"), placeName(own.note), copy].filter(Boolean).join(" · ");
}

function Editor({ notes, pad, own }: PadProps & { own: Address & { note: Note } }): JSX.Element {
  const field = useRef<HTMLTextAreaElement>(null);
  useLayoutEffect(() => { if (!notes.reader.covered.peek()) field.current?.focus(); }, []);
  const { note } = pad.find(own) ?? own;
  const at = notes.shown.value.find((one) => keyOf(one.own) === keyOf(own))?.at;
  const unsaved = pad.unsaved.value.get(keyOf(own))?.text;
  const done = (): void => {
    pad.typing.value = undefined;
    document.querySelector<HTMLElement>(".rd-pages")?.focus();
  };
  return (
    <>
      <div class="ph"><h2><label for="note">{placeName(typeof at === "object" ? at : note)}</label></h2><Key off={unsaved === undefined ? undefined : ""} onPress={done} onWhy={() => field.current?.focus()}>{say("notebook.done")}</Key></div>
      <SavingNotice notes={notes} />
      <div class="nt-editor">
        {note.quote && <q>{note.quote}</q>}
        <NoteField
          fieldRef={field} id="note" limit={MOST.text} saved={note.text ?? ""} save={(text) => pad.type(text, own)}
          unsaved={unsaved} setUnsaved={(text) => pad.setUnsaved(own, text)}
        />
      </div>
    </>
  );
}
