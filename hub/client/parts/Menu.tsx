/** "Việc khác": the acts that are not due, the dangerous ones last and apart. */

import type { ComponentChildren, JSX } from "preact";
import { useEffect, useId, useLayoutEffect, useRef, useState } from "preact/hooks";
import { step } from "./focus.ts";
import { Icon } from "./Icon.tsx";
import type { IconName } from "./Icon.tsx";
import { Key } from "./Key.tsx";
import type { KeyProps } from "./Key.tsx";
import { beside } from "./place.ts";

export interface MenuAct {
  id: string;
  label: string;
  icon?: IconName;
  danger?: boolean;
  /** The label of its group. Two or more entries of a group stand behind one line, at the place of the first. */
  group?: string;
  /** Why it can't be done now. */
  off?: string | undefined;
  onAct: () => void;
}

export interface MenuProps {
  acts: readonly MenuAct[];
  /** The word on the key, or its name when the key shows ⋯ alone. */
  label: string;
  look: NonNullable<KeyProps["look"]>;
  shortcut?: string;
  /** Facts below the entries, such as the state of the connection. */
  note?: ComponentChildren;
}

export function Menu({ acts, label, look, shortcut, note }: MenuProps): JSX.Element {
  const [open, setOpen] = useState(false);
  const root = useRef<HTMLDivElement>(null);
  const id = useId();
  const close = (back: boolean): void => {
    setOpen(false);
    if (back) root.current?.querySelector("button")?.focus();
  };
  useOutside(root, open, () => setOpen(false));
  const bare = look === "bare";
  return (
    <div class="menu" ref={root} data-open={open}>
      <Key
        icon="more"
        look={look}
        {...(bare ? { label } : {})}
        {...(shortcut ? { shortcut } : {})}
        expanded={open}
        onPress={() => setOpen(!open)}
      >
        {bare ? undefined : label}
      </Key>
      {open && <Acts acts={acts} id={id} label={label} note={note} root={root} close={close} />}
    </div>
  );
}

/** A press or a focus anywhere else closes the menu without moving the focus back. */
function useOutside(root: { current: HTMLElement | null }, open: boolean, close: () => void): void {
  useEffect(() => {
    if (!open) return;
    const leave = (event: Event): void => {
      if (event.target instanceof Node && !root.current?.contains(event.target)) close();
    };
    document.addEventListener("pointerdown", leave);
    document.addEventListener("focusin", leave);
    window.addEventListener("resize", close);
    return () => {
      document.removeEventListener("pointerdown", leave);
      document.removeEventListener("focusin", leave);
      window.removeEventListener("resize", close);
    };
  }, [open]);
}

interface ActsProps {
  acts: readonly MenuAct[];
  id: string;
  label: string;
  note: ComponentChildren;
  root: { current: HTMLElement | null };
  close: (back: boolean) => void;
}

function Acts({ acts, id, label, note, root, close }: ActsProps): JSX.Element {
  const list = useRef<HTMLDivElement>(null);
  const [{ opened, left }, enter] = useState<{ opened?: string; left?: string }>({});
  const shown = (): HTMLElement[] => [...(list.current?.querySelectorAll<HTMLElement>("[role=menuitem]:not([hidden])") ?? [])];
  useLayoutEffect(() => {
    const key = root.current?.querySelector("button")?.getBoundingClientRect();
    const menu = list.current;
    if (!key || !menu) return;
    // Fixed, so that a scrolling list does not cut it off.
    const at = beside(key, menu.getBoundingClientRect(), { width: innerWidth, height: innerHeight });
    menu.style.left = `${at.left}px`;
    menu.style.top = `${at.top}px`;
    const items = shown();
    (items.find((item) => item.hasAttribute("aria-haspopup") && item.textContent === left) ?? items[opened ? 1 : 0] ?? items[0])?.focus();
  }, [opened]);
  const onKeyDown = (event: KeyboardEvent): void => {
    event.stopPropagation();
    if (opened && (event.key === "Escape" || event.key === "ArrowLeft")) {
      event.preventDefault();
      enter({ left: opened });
      return;
    }
    if (event.key === "Escape" || event.key === "Tab") {
      event.preventDefault();
      close(true);
      return;
    }
    const items = shown();
    const to = step(event.key, items.findIndex((item) => item === document.activeElement), items.length);
    if (to === null) return;
    event.preventDefault();
    items[to]?.focus();
  };
  const ordered = [...acts.filter((act) => !act.danger), ...acts.filter((act) => act.danger)];
  const members = (group: string): MenuAct[] => ordered.filter((act) => act.group === group);
  const groupOf = ({ group }: MenuAct): string | undefined => (group && (group === opened || members(group).length > 1) ? group : undefined);
  return (
    <div class="acts" id={id} role="menu" aria-label={opened ?? label} aria-describedby={note ? `${id}-note` : undefined} ref={list} onKeyDown={onKeyDown}>
      {opened && <button type="button" role="menuitem" tabIndex={-1} class="key plain menu-back" onClick={() => enter({ left: opened })}><Icon name="back" /><span>{opened}</span></button>}
      {ordered.flatMap((act) => {
        const group = groupOf(act);
        return [
          group && members(group)[0] === act && (
            <button key={group} type="button" role="menuitem" tabIndex={-1} class="key plain" aria-haspopup="menu" hidden={opened !== undefined} onClick={() => enter({ opened: group })}>
              {act.icon && <Icon name={act.icon} />}<span>{group}</span><Icon name="next" />
            </button>
          ),
          <Entry key={act.id} act={act} group={group} hidden={group !== opened} close={close} />,
        ];
      })}
      {note && <div class="menu-note" id={`${id}-note`} hidden={opened !== undefined}>{note}</div>}
    </div>
  );
}

function Entry({ act, group, hidden, close }: { act: MenuAct; group: string | undefined; hidden: boolean; close: ActsProps["close"] }): JSX.Element {
  return (
    <button
      type="button"
      role="menuitem"
      tabIndex={-1}
      hidden={hidden}
      data-group={group}
      class={`key plain${act.danger ? " danger" : ""}${act.off !== undefined ? " off" : ""}`}
      aria-disabled={act.off !== undefined ? true : undefined}
      onClick={() => {
        if (act.off !== undefined) return;
        // The focus is back on the key before the act opens a dialog, so that it can return there.
        close(true);
        act.onAct();
      }}
    >
      {act.icon && <Icon name={act.icon} />}
      <span>{act.label}{act.off !== undefined && <small>{act.off}</small>}</span>
    </button>
  );
}

/** Puts entries into one group. */
export function grouped(group: string, acts: readonly (MenuAct | false | undefined)[]): MenuAct[] {
  return acts.flatMap((act) => (act ? [{ ...act, group }] : []));
}
