/** The record of a body's meeting, and the form that adds to it. */

import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { itemSubject } from "../../../hub/client/item-subject.ts";
import { useLoaded } from "../../../hub/client/documents/loading.ts";
import { fetched } from "../../../hub/client/documents/shelf.ts";
import { Key } from "../../../hub/client/parts/Key.tsx";
import type { Note, NoteKind } from "../../../hub/client/protocol.ts";
import { day } from "../../../hub/client/questioning.ts";
import { asks } from "../asking.ts";
import { DayField } from "../DayField.tsx";
import type { Desk } from "../desk.ts";
import { type Facts, itemOf, nameOf, numberOf, presidingOf } from "../facts.ts";
import { joined, say } from "../words.ts";
import type { Draft } from "./notebook.ts";

const MAX_LENGTH = 4000;
const STEPS = ["tick", "follow", "write", "close"] as const;

export function NotesPanel({ desk }: { desk: Desk }): JSX.Element {
  const f = desk.facts.value;
  if (f.session?.stage === "planned") {
    return (
      <section class="pn notes" aria-label={say("laptop.how")}>
        <div class="ph">
          <h2>{say("laptop.how")}</h2>
        </div>
        {f.own?.for_chair && (
          <p class="empty">
            <b>{say("laptop.for_chair", { name: nameOf(f, presidingOf(f)) })}</b>
          </p>
        )}
        {f.may("OpenSitting") ? (
          <ol class="how">
            {STEPS.map((step) => (
              <li key={step}>{say(`laptop.how_${step}`)}</li>
            ))}
          </ol>
        ) : (
          <p class="empty">
            <b>{say("laptop.chair_opens", { name: nameOf(f, presidingOf(f)) })}</b>
          </p>
        )}
        <p class="empty">
          {say("laptop.address")}
          <br />
          <b>
            {document.body.dataset.origin ?? location.origin}/meetings/{desk.live.welcome.value?.session}
          </b>
        </p>
      </section>
    );
  }
  return (
    <section class="pn notes" aria-label={say("laptop.notes")}>
      <Recorded desk={desk} />
      {f.may("WriteNote") && <NoteForm desk={desk} />}
    </section>
  );
}

function itemName(f: Facts, item: string | undefined): string {
  return item ? say("words.item", { number: numberOf(f.agenda, item) ?? "" }) : say("laptop.whole_meeting");
}

function NoteText({ f, note }: { f: Facts; note: Note | Draft }): JSX.Element {
  const speaker = note.kind === "conclusion" ? "" : nameOf(f, note.speaker);
  return (
    <>
      <small>{joined([itemName(f, note.item), [`laptop.kind_${note.kind}`], speaker])}</small>
      <p>{note.text}</p>
      {note.kind !== "note" && <b>{joined([note.assignee ?? "", day(note.due ?? "")])}</b>}
    </>
  );
}

function Recorded({ desk }: { desk: Desk }): JSX.Element {
  const f = desk.facts.value;
  const notes = (f.notes?.order ?? []).flatMap((id) => f.notes?.notes[id] ?? []);
  const unsent = desk.notebook.unsent.value;
  const list = useRef<HTMLDivElement>(null);
  useEffect(() => void list.current?.scrollTo(0, list.current.scrollHeight), [notes.length, unsent.length]);
  return (
    <div class="recorded" ref={list} role="log" tabIndex={0} aria-label={say("laptop.notes")}>
      <h2>{say("laptop.notes")}</h2>
      {notes.length + unsent.length === 0 && <p class="empty">{say("laptop.no_notes")}</p>}
      <ol>
        {notes.map((note) => (
          <li key={note.id} data-kind={note.kind}>
            <div>
              <NoteText f={f} note={note} />
            </div>
            {f.may("WriteNote") && (
              <Key
                look="bare"
                icon="pen"
                label={say("laptop.edit", { text: note.text.slice(0, 60) })}
                onPress={() => desk.notebook.edit(note)}
              />
            )}
          </li>
        ))}
        {unsent.map((entry) => (
          <li key={entry.id} class="unsent">
            <div>
              <NoteText f={f} note={entry.draft} />
              <p class="loss">{entry.refusal ?? say("laptop.unsent")}</p>
            </div>
            {entry.refusal && (
              <Key
                look="bare"
                icon="pen"
                label={say("laptop.edit", { text: entry.draft.text.slice(0, 60) })}
                onPress={() => desk.notebook.correct(entry)}
              />
            )}
          </li>
        ))}
      </ol>
    </div>
  );
}

function remove(desk: Desk, { note, version, text }: Draft): void {
  desk.notebook.discard();
  desk.run(
    asks({
      title: ["laptop.ask_remove"],
      consequence: text.slice(0, 300),
      danger: ["laptop.remove"],
      run: () => ({ do: "RemoveNote", note, version }),
    }),
  );
}

function NoteForm({ desk }: { desk: Desk }): JSX.Element {
  const f = desk.facts.value;
  const { notebook } = desk;
  const draft = notebook.draft.value;
  const kinds: readonly NoteKind[] =
    f.session?.host?.purpose === "hearing" ? ["note", "promise", "conclusion"] : ["note", "conclusion"];
  const speakers = (f.people?.order ?? []).filter(
    (id) => f.people?.people[id]?.mandate || f.notes?.guests.includes(id) || id === draft.speaker,
  );
  return (
    <form
      id="note-form"
      onSubmit={(event) => {
        event.preventDefault();
        notebook.save();
      }}
      onKeyDown={(event) =>
        event.key === "Enter" &&
        (event.ctrlKey || event.metaKey) &&
        event.currentTarget.reportValidity() &&
        notebook.save()
      }
    >
      <div class="seg" role="group" aria-label={say("laptop.kind")}>
        {kinds.map((kind) => (
          <Key key={kind} pressed={kind === draft.kind} onPress={() => notebook.change({ kind })}>
            {say(`laptop.kind_${kind}`)}
          </Key>
        ))}
      </div>
      <div class="pair inp">
        {draft.kind !== "conclusion" && (
          <select
            aria-label={say("laptop.speaker")}
            value={draft.speaker}
            onChange={(event) => notebook.change({ speaker: event.currentTarget.value })}
          >
            <option value="">{say("laptop.no_speaker")}</option>
            {speakers.map((id) => (
              <option key={id} value={id}>
                {nameOf(f, id)}
              </option>
            ))}
          </select>
        )}
        <select
          aria-label={say("laptop.item")}
          value={draft.item}
          onChange={(event) => notebook.change({ item: event.currentTarget.value })}
        >
          {["", ...(f.agenda?.order ?? [])].map((id) => (
            <option key={id} value={id}>
              {joined([itemName(f, id), itemSubject(itemOf(f, id)?.title ?? "", f.agenda).slice(0, 80)])}
            </option>
          ))}
        </select>
      </div>
      <div class="inp">
        <textarea
          rows={3}
          required
          data-chars={MAX_LENGTH}
          aria-label={say(`laptop.text_${draft.kind}`)}
          placeholder={say(`laptop.text_${draft.kind}`)}
          value={draft.text}
          onInput={(event) => notebook.change({ text: event.currentTarget.value })}
        />
      </div>
      {draft.kind !== "note" && <Assignment desk={desk} draft={draft} />}
      <div class="seg">
        {draft.note && (
          <Key danger onPress={() => remove(desk, draft)}>
            {say("laptop.remove")}
          </Key>
        )}
        {draft.note && <Key onPress={notebook.discard}>{say("desk.leave")}</Key>}
        <button type="submit" class="key" aria-keyshortcuts="Control+Enter">
          {say("laptop.save")}
        </button>
      </div>
    </form>
  );
}

/** Without the office's list of units, the invited bodies are still suggested. */
function Assignment({ desk, draft }: { desk: Desk; draft: Draft }): JSX.Element {
  const path = `/meetings/${desk.live.welcome.value?.session}/assignees`;
  const units = useLoaded<string[]>(path, async () => (await fetched(path)).json()).value ?? [];
  const names = new Set([...(desk.facts.value.session?.host?.invited ?? []), ...units]);
  return (
    <>
      <div class="pair">
        <label class="inp">
          <span>{say("laptop.assignee")}</span>
          <input
            list="assignees"
            data-chars={200}
            autocomplete="off"
            required={draft.due !== "" || draft.kind === "promise"}
            value={draft.assignee}
            onInput={(event) => desk.notebook.change({ assignee: event.currentTarget.value })}
          />
        </label>
        <DayField word={say("laptop.due")} value={draft.due} onDay={(due) => desk.notebook.change({ due })} />
      </div>
      <datalist id="assignees">
        {[...names].map((name) => (
          <option key={name} value={name} />
        ))}
      </datalist>
      <small>{say("laptop.followed_up")}</small>
    </>
  );
}
