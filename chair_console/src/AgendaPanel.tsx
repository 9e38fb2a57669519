/** Where are we: the subjects of the agenda, with the current one in view. */

import { signal } from "@preact/signals";
import type { JSX } from "preact";
import { useRef } from "preact/hooks";
import { currentIndex } from "../../hub/client/item-state.ts";
import { itemSubject } from "../../hub/client/item-subject.ts";
import { useFollowing } from "../../hub/client/parts/following.ts";
import { Key } from "../../hub/client/parts/Key.tsx";
import { useOneTabStop } from "../../hub/client/parts/one-tab-stop.ts";
import { AgendaRow } from "../../hub/client/parts/Rows.tsx";
import type { Desk } from "./desk.ts";
import type { Facts } from "./facts.ts";
import { type Entry, shown } from "./programme.ts";
import { useWholeRows } from "./whole-rows.ts";
import { say } from "./words.ts";

/** The whole programme opens at this one. */
export const pressedItem = signal("");

export function AgendaPanel({ desk }: { desk: Desk }): JSX.Element {
  const f = desk.facts.value;
  const list = shown(f.agenda);
  return (
    <section class="pn agenda" aria-label={say("desk.agenda")}>
      <div class="ph">
        <h2>{say("desk.agenda")}</h2>
        <Key look="plain" icon="next" iconLast onPress={() => { desk.wide.value = true; }}>{say("desk.see_all", { count: list.length })}</Key>
      </div>
      <Lines list={list} f={f} open={() => { desk.wide.value = true; }} />
    </section>
  );
}

function Lines({ list, f, open }: { list: readonly Entry[]; f: Facts; open: () => void }): JSX.Element {
  const rows = useRef<HTMLOListElement>(null);
  const current = currentIndex(list);
  useWholeRows(rows, f);
  useFollowing(rows, current, `${list.length} ${f.fresh}`);
  const { stop, listeners } = useOneTabStop(current);
  return (
    <ol class="rows" ref={rows} {...listeners}>
      {list.map((entry, index) => <ItemRow key={entry.item.id} entry={entry} subject={itemSubject(entry.item.title, f.agenda)} open={open} tabStop={index === stop} />)}
    </ol>
  );
}

function ItemRow({ entry, subject, open, tabStop }: { entry: Entry; subject: string; open: () => void; tabStop: boolean }): JSX.Element {
  const { item, number, state } = entry;
  return <AgendaRow number={number} title={subject} state={state === "dropped" ? "done" : state} tabStop={tabStop} onPress={() => { pressedItem.value = item.id; open(); }} />;
}
