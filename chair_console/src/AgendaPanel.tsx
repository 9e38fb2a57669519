/** Where are we: the agenda with the current line in view, time used against planned, and when the sitting will end. */

import { signal } from "@preact/signals";
import type { JSX } from "preact";
import { useRef } from "preact/hooks";
import { hour } from "../../hub/client/format.ts";
import { currentIndex } from "../../hub/client/item-state.ts";
import { useFollowing } from "../../hub/client/parts/following.ts";
import { Key } from "../../hub/client/parts/Key.tsx";
import { useOneTabStop } from "../../hub/client/parts/one-tab-stop.ts";
import { AgendaRow } from "../../hub/client/parts/Rows.tsx";
import { budget, forecast } from "./delay.ts";
import type { Desk } from "./desk.ts";
import { type Facts, plannedHour, sittingOf } from "./facts.ts";
import { type Entry, shown } from "./programme.ts";
import { hasTimetable } from "./room.ts";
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
        <h2>{say("desk.agenda")} <small>{say("desk.items", { count: list.length })}</small></h2>
        <Key look="plain" icon="next" iconLast onPress={() => { desk.wide.value = true; }}>{say("desk.see_all")}</Key>
      </div>
      <Lines list={list} f={f} open={() => { desk.wide.value = true; }} />
      <Ends f={f} />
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
      {list.map((entry, index) => <ItemRow key={entry.item.id} entry={entry} f={f} open={open} tabStop={index === stop} />)}
    </ol>
  );
}

function ItemRow({ entry, f, open, tabStop }: { entry: Entry; f: Facts; open: () => void; tabStop: boolean }): JSX.Element {
  const { item, number, state } = entry;
  const now = state === "now";
  const time = now
    ? item.minutes > 0 ? { budget: budget(item.used, item.started_at, item.minutes, f.now) } : {}
    : item.minutes > 0 ? { minutes: item.minutes } : {};
  return <AgendaRow number={number} title={item.title} state={state === "dropped" ? "done" : state} tabStop={tabStop} onPress={() => { pressedItem.value = item.id; open(); }} {...time} />;
}

function Ends({ f }: { f: Facts }): JSX.Element | null {
  const sitting = sittingOf(f);
  if (sitting === undefined || f.agenda === undefined) return null;
  const planned = plannedHour(sitting.ends);
  const expected = forecast(f.agenda, sitting, f.now);
  if (planned === undefined && expected === undefined) return null;
  return (
    <div class="pf">
      {planned !== undefined && <span>{say("desk.by_plan")} <b>{planned}</b></span>}
      {expected !== undefined && hasTimetable(f) && <span>{say("desk.expected")} <b>{hour(expected / 1000)}</b></span>}
    </div>
  );
}
