/** The menu behind "Việc khác": a search, groups that open one at a time, and the closing last and alone. */

import { Fragment, type JSX, type TargetedKeyboardEvent } from "preact";
import { useState } from "preact/hooks";
import { useModal } from "../../hub/client/parts/Dialog.tsx";
import { step } from "../../hub/client/parts/focus.ts";
import { Icon } from "../../hub/client/parts/Icon.tsx";
import { Key } from "../../hub/client/parts/Key.tsx";
import type { Desk } from "./desk.ts";
import { type OtherAct, type Way, actsFound, alsoCalled, closingAct, otherActs } from "./other-acts.ts";
import { type Key as WordKey, say, told } from "./words.ts";

export function OtherActs({ desk }: { desk: Desk }): JSX.Element {
  const [open, setOpen] = useState(false);
  return (
    <div class="menu">
      <Key icon="more" expanded={open} onPress={() => setOpen(true)}>{say("words.other_acts")}</Key>
      {open && <Sheet desk={desk} close={() => setOpen(false)} />}
    </div>
  );
}

function go(desk: Desk, way: Way): void {
  if ("panel" in way) desk.show(way.panel, way.errand);
  else if ("wide" in way) desk.wide.value = true;
  else desk.run(way);
}

/** Up and down lead from the search through the keys, in the order of the page. */
function steer(event: TargetedKeyboardEvent<HTMLDialogElement>): void {
  if (event.key !== "ArrowDown" && event.key !== "ArrowUp") return;
  const stops = [...event.currentTarget.querySelectorAll<HTMLElement>("input, button")];
  const to = step(event.key, stops.findIndex((stop) => stop === event.target), stops.length);
  event.preventDefault();
  stops[to ?? 0]?.focus();
}

function Sheet({ desk, close }: { desk: Desk; close: () => void }): JSX.Element {
  const dialog = useModal();
  const [typed, type] = useState("");
  const [unfolded, unfold] = useState<WordKey | undefined>(undefined);
  const groups = otherActs(desk.facts.value, desk.phase.value);
  const closing = closingAct(desk.facts.value);
  const hits = actsFound([...groups.flatMap(({ acts }) => acts), ...(closing ? [closing] : [])], typed);
  const take = (act: OtherAct | undefined): void => {
    if (act === undefined || "off" in act) return;
    close();
    go(desk, act.does);
  };
  const list = (label: WordKey, acts: readonly OtherAct[], place = "listed"): JSX.Element | false => acts.length > 0 && (
    <div class={place} role="menu" aria-label={say(label)}>
      {acts.map((act) => <Act key={act.id} act={act} first={act === hits[0]} explained={act !== closing} onPress={() => take(act)} />)}
    </div>
  );
  return (
    <dialog ref={dialog} class="others" aria-label={say("words.other_acts")} onCancel={close} onKeyDown={steer} onClick={(event) => event.target === event.currentTarget && close()}>
      <Search typed={typed} type={(text) => { type(text); unfold(undefined); }} count={hits.length} onEnter={() => take(hits[0])} />
      {list("desk.acts_find", hits.filter((act) => act !== closing))}
      {groups.map(({ title, acts }) => (
        <Fragment key={title}>
          <button type="button" class="group" aria-expanded={title === unfolded} onClick={() => { type(""); unfold(title === unfolded ? undefined : title); }}>
            <b>{say(title)}</b><Icon name="next" />
          </button>
          {title === unfolded && list(title, acts)}
        </Fragment>
      ))}
      {closing && list(closing.label[0], [closing], "last")}
    </dialog>
  );
}

function Search({ typed, type, count, onEnter }: { typed: string; type: (text: string) => void; count: number; onEnter: () => void }): JSX.Element {
  return (
    <form role="search" onSubmit={(event) => { event.preventDefault(); onEnter(); }}>
      <small role="status">{typed.trim() !== "" && say(count > 0 ? "desk.acts_found" : "desk.acts_none", { count })}</small>
      <div class="field">
        <Icon name="search" />
        <input data-safe value={typed} autocomplete="off" aria-label={say("desk.acts_find")} placeholder={say("desk.acts_find")} onInput={(event) => type(event.currentTarget.value)} />
      </div>
    </form>
  );
}

/** `first`: Enter in the search takes it. */
function Act({ act, first, explained, onPress }: { act: OtherAct; first: boolean; explained: boolean; onPress: () => void }): JSX.Element {
  return (
    <button type="button" role="menuitem" class={`${first ? "first" : ""}${act.danger ? " danger" : ""}`} aria-disabled={"off" in act} onClick={onPress}>
      <Icon name={act.icon} />
      <span><b>{told(act.label)}</b> <small>{"off" in act ? told(act.off) : explained && alsoCalled(act)}</small></span>
    </button>
  );
}
