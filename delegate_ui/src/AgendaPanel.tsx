/** The programme: what is over, what is under way, what comes; the current line stays in view. */

import type { JSX } from "preact";
import { useRef } from "preact/hooks";
import { currentIndex } from "../../hub/client/item-state.ts";
import { itemSubject } from "../../hub/client/item-subject.ts";
import { useFollowing } from "../../hub/client/parts/following.ts";
import { useOneTabStop } from "../../hub/client/parts/one-tab-stop.ts";
import { AgendaRow } from "../../hub/client/parts/Rows.tsx";
import { entries } from "./agenda.ts";
import type { Tablet } from "./tablet.ts";
import { say } from "./words.ts";

export function AgendaPanel({ tablet }: { tablet: Tablet }): JSX.Element {
  const { agenda } = tablet.live.parts;
  const list = agenda.value ? entries(agenda.value) : [];
  const rows = useRef<HTMLOListElement>(null);
  const underWay = agenda.value?.under_way;
  const current = currentIndex(list);
  useFollowing(rows, current, underWay);
  const { stop, listeners } = useOneTabStop(current);
  return (
    <section class="pn agenda" aria-labelledby="agenda">
      <div class="ph">
        <h2 id="agenda">{say("tablet.agenda")}</h2>
        <small>{say("tablet.items", { count: list.length })}</small>
      </div>
      <ol class="rows" ref={rows} aria-labelledby="agenda" {...listeners}>
        {list.map(({ id, number, title, state }, index) => (
          <AgendaRow key={id} number={number} title={itemSubject(title, agenda.value)} state={state} tabStop={index === stop} onPress={() => look(tablet, id, underWay)} />
        ))}
      </ol>
    </section>
  );
}

/** Opens an item. The current one leads back to the meeting instead, if it has no brief. */
function look(tablet: Tablet, id: string, underWay: string | undefined): void {
  const { briefs, shelf } = tablet.reader;
  const { is } = briefs.of(id);
  const mayHaveBrief = is === "shown" || (is === "loading" && shelf.value?.documents.some(({ item }) => item === id));
  tablet.view.value = id === underWay && !mayHaveBrief ? { is: "now" } : { is: "item", id };
  tablet.tab.value = "now";
}
