/** Makes a list of buttons one Tab stop, with the arrow keys, Home and End moving inside it. */

import { useState } from "preact/hooks";
import { step } from "./focus.ts";

type ListEvent<E extends Event> = E & { readonly currentTarget: HTMLElement };

interface OneTabStop {
  /** The index of the button that Tab reaches. */
  readonly stop: number;
  readonly listeners: {
    readonly onKeyDown: (event: ListEvent<KeyboardEvent>) => void;
    readonly onFocusIn: (event: ListEvent<FocusEvent>) => void;
    readonly onFocusOut: () => void;
  };
}

/** Tab enters the list at the button with the index `entry`. */
export function useOneTabStop(entry: number): OneTabStop {
  const [focused, setFocused] = useState<number>();
  return {
    stop: focused ?? entry,
    listeners: {
      onKeyDown(event) {
        if (event.altKey || event.ctrlKey || event.metaKey) return;
        const buttons = buttonsOf(event);
        const next = step(event.key, indexOfTarget(event), buttons.length);
        if (next === null) return;
        event.preventDefault();
        buttons[next]?.focus();
      },
      onFocusIn: (event) => setFocused(indexOfTarget(event)),
      onFocusOut: () => setFocused(undefined),
    },
  };
}

function buttonsOf({ currentTarget }: ListEvent<Event>): HTMLElement[] {
  return [...currentTarget.querySelectorAll("button")];
}

function indexOfTarget(event: ListEvent<Event>): number {
  return buttonsOf(event).findIndex((button) => button === event.target);
}
