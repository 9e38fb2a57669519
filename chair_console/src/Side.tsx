/** The frame of a panel in the right column. */

import type { ComponentChildren, JSX } from "preact";
import { Key } from "../../hub/client/parts/Key.tsx";
import type { Desk } from "./desk.ts";
import { waitingOf } from "./facts.ts";
import { say } from "./words.ts";

export interface SideProps {
  desk: Desk;
  title: string;
  note?: string;
  /** Keys in the heading. */
  head?: ComponentChildren;
  /** Keys below the list. */
  foot?: ComponentChildren;
  children: ComponentChildren;
  class?: string;
}

/** A panel of the right column; whatever was chosen can be closed again. */
export function Side({ desk, title, note, head, foot, children, class: name }: SideProps): JSX.Element {
  const chosen = desk.panel.value !== "phase";
  return (
    <section class={`pn side ${name ?? ""}`.trimEnd()} aria-label={title}>
      <div class="ph">
        <h2>{title} {note && <small>{note}</small>}</h2>
        <span class="hd">
          {head}
          {chosen && <Key look="bare" icon="close" label={say("desk.close_panel", { panel: title })} onPress={() => desk.back()} />}
        </span>
      </div>
      {children}
      {foot && <div class="foot">{foot}</div>}
    </section>
  );
}

/** Leads to the queue while something else stands in its place. */
export function ToQueue({ desk }: { desk: Desk }): JSX.Element {
  return <Key look="plain" onPress={() => desk.show("queue")}>{say("desk.queue_count", { count: waitingOf(desk.facts.value).length })}</Key>;
}
