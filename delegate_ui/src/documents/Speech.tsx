/** My speech in large letters, to be read out. It is typed or pasted here and kept with my notes. */

import type { ComponentChildren, JSX } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { NoteField } from "./notes/NoteField.tsx";
import { say } from "../../../hub/client/documents/words.ts";
import { Key } from "../../../hub/client/parts/Key.tsx";
import { setting } from "../../../hub/client/storage.ts";
import { back } from "../Panel.tsx";
import type { Tablet } from "../tablet.ts";
import { type DrawHeader, Lead } from "./heading.tsx";
import { MOST } from "./notes/note.ts";
import { SavingNotice } from "./notes/ToolStrip.tsx";
import { toReader } from "./showing.ts";

const SIZES = ["22", "28", "36", "44"] as const;
const size = setting("nghitruong.speech_size", ["28", ...SIZES]);

function SizeKey({ way, children }: { way: 1 | -1; children: ComponentChildren }): JSX.Element {
  const next = SIZES[SIZES.indexOf(size.value) + way];
  return <Key look="plain" off={next ? undefined : ""} onPress={() => { size.value = next ?? size.value; }}>{children}</Key>;
}

export function SpeechView({ tablet, header, children }: { tablet: Tablet; header: DrawHeader; children: ComponentChildren }): JSX.Element {
  const unsaved = tablet.notes.speech.unsaved.value;
  const text = unsaved ?? tablet.notes.speech.text.value;
  const [editing, edit] = useState(text.trim() === "" || unsaved !== undefined);
  const speaking = tablet.live.parts.own.value?.speaking === true;
  useLayoutEffect(() => { if (speaking && text.trim() !== "") edit(false); }, [speaking]);
  return (
    <div class="rd-upper">
      {header(<Lead back={say("reader.back")} onBack={() => back(tablet)} title={say("reader.speech")} />)}
      {children}
      <div class="rd-strip rd-speech-keys">
        <span>{say("reader.speech_private")}</span>
        {tablet.reader.busy.value && <Key look="plain" icon="page" onPress={() => toReader(tablet)}>{say("reader.page", { page: tablet.reader.page.value })}</Key>}
        <SizeKey way={-1}>{say("reader.text_smaller")}</SizeKey>
        <SizeKey way={1}>{say("reader.text_larger")}</SizeKey>
        <Key look="plain" off={editing && unsaved !== undefined ? "" : undefined} onPress={() => edit(!editing)}>{say(editing ? "reader.speech_done" : "reader.speech_edit")}</Key>
      </div>
      {editing && <SavingNotice notes={tablet.notes} />}
      {editing ? <Editor tablet={tablet} /> : <Script text={text} />}
    </div>
  );
}

function Editor({ tablet: { notes: { speech } } }: { tablet: Tablet }): JSX.Element {
  return (
    <main class="form">
      <h1><label for="speech">{say("reader.speech_hint")}</label></h1>
      <NoteField
        id="speech" limit={MOST.speech} saved={speech.text.value} save={(text) => speech.write(text)}
        unsaved={speech.unsaved.value} setUnsaved={(text) => { speech.unsaved.value = text; }}
      />
    </main>
  );
}

/** A touch marks the paragraph I have come to. */
function Script({ text }: { text: string }): JSX.Element {
  const [reached, reach] = useState(-1);
  return (
    <main class="rd-speech serif" tabIndex={0} style={{ fontSize: `${Number(size.value) / 18}rem` }}>
      <h1 class="vh">{say("reader.speech")}</h1>
      {text.split("\n").filter((line) => line.trim() !== "").map((line, index) => (
        <p key={index} class={index < reached ? "said" : index === reached ? "reached" : undefined} onClick={() => reach(index)}>{line}</p>
      ))}
    </main>
  );
}
