/** The sheet behind "Việc khác": four groups and a search, in which whatever is found keeps its place. */

import type { JSX, TargetedKeyboardEvent } from "preact";
import { useState } from "preact/hooks";
import { useModal } from "../../hub/client/parts/Dialog.tsx";
import { Icon } from "../../hub/client/parts/Icon.tsx";
import { Key } from "../../hub/client/parts/Key.tsx";
import { neighbour } from "../../hub/client/parts/seats.ts";
import type { Desk } from "./desk.ts";
import { type OtherAct, type Way, actsFound, alsoCalled, otherActs } from "./other-acts.ts";
import { say, told } from "./words.ts";

export function OtherActs({ desk }: { desk: Desk }): JSX.Element {
  const [open, setOpen] = useState(false);
  return (
    <div class="menu">
      <Key icon="more" look="square" expanded={open} onPress={() => setOpen(true)}>{say("words.other_acts")}</Key>
      {open && <Sheet desk={desk} close={() => setOpen(false)} />}
    </div>
  );
}

function go(desk: Desk, way: Way): void {
  if ("panel" in way) desk.show(way.panel, way.errand);
  else if ("wide" in way) desk.wide.value = true;
  else desk.run(way);
}

/** Arrows lead from the search down into the groups, and from act to act as they stand. */
function steer(event: TargetedKeyboardEvent<HTMLDialogElement>): void {
  const sheet = event.currentTarget;
  const places = [...sheet.querySelectorAll<HTMLElement>("[role=menuitem]")].map((key) => ({ key, x: key.offsetLeft, y: key.offsetTop }));
  const from = places.find(({ key }) => key === event.target);
  const entry = event.key === "ArrowDown" ? sheet.querySelector<HTMLElement>(".first") ?? places[0]?.key : undefined;
  const to = from ? neighbour(places, from, event.key)?.key : entry;
  if (to === undefined) return;
  event.preventDefault();
  to.focus();
}

function Sheet({ desk, close }: { desk: Desk; close: () => void }): JSX.Element {
  const dialog = useModal();
  const [typed, type] = useState("");
  const groups = otherActs(desk.facts.value, desk.phase.value);
  const hits = actsFound(groups, typed);
  const take = (act: OtherAct | undefined): void => {
    if (act === undefined || "off" in act) return;
    close();
    go(desk, act.does);
  };
  const look = (act: OtherAct): string => (act === hits[0] ? "hit first" : hits.includes(act) ? "hit" : typed.trim() === "" ? "" : "faint");
  return (
    <dialog ref={dialog} class="others" aria-label={say("words.other_acts")} onCancel={close} onKeyDown={steer} onClick={(event) => event.target === event.currentTarget && close()}>
      <Search typed={typed} type={type} count={hits.length} onEnter={() => take(hits[0])} />
      <div class="columns">
        {groups.map(({ title, acts }) => (
          <div key={title}>
            <h2>{say(title)}</h2>
            <div role="menu" aria-label={say(title)}>{acts.map((act) => <Act key={act.id} act={act} look={look(act)} onPress={() => take(act)} />)}</div>
          </div>
        ))}
      </div>
    </dialog>
  );
}

function Search({ typed, type, count, onEnter }: { typed: string; type: (text: string) => void; count: number; onEnter: () => void }): JSX.Element {
  return (
    <form role="search" onSubmit={(event) => { event.preventDefault(); onEnter(); }}>
      <div class="field">
        <Icon name="search" />
        <input data-safe value={typed} autocomplete="off" aria-label={say("desk.acts_find")} placeholder={say("desk.acts_find")} onInput={(event) => type(event.currentTarget.value)} />
        <small role="status">{say(typed.trim() === "" ? "desk.acts_escape" : count > 0 ? "desk.acts_found" : "desk.acts_none", { count })}</small>
      </div>
    </form>
  );
}

function Act({ act, look, onPress }: { act: OtherAct; look: string; onPress: () => void }): JSX.Element {
  return (
    <button type="button" role="menuitem" class={act.danger ? `${look} danger` : look} aria-disabled={"off" in act} onClick={onPress}>
      <Icon name={act.icon} />
      <span><b>{told(act.label)}</b> <small>{"off" in act ? told(act.off) : alsoCalled(act)}</small></span>
    </button>
  );
}
