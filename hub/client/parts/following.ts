/** Keeps the current row of a scrolling list in view. */

import type { RefObject } from "preact";
import { useLayoutEffect } from "preact/hooks";

const TOUCHES = ["pointerdown", "wheel", "keydown"] as const;

/**
 * Scrolls to the row `current`, and again when fonts load or the list is resized. A touch on the list ends that until
 * `current` or `reset` changes, so that nothing moves under a finger.
 */
export function useFollowing(rows: RefObject<HTMLElement | null>, current: number, reset: unknown): void {
  useLayoutEffect(() => {
    const list = rows.current;
    if (list === null) return undefined;
    const sizes = new ResizeObserver(() => scrollToRow(list, current));
    for (const box of [list, ...list.children]) sizes.observe(box);
    const stop = (): void => sizes.disconnect();
    for (const touch of TOUCHES) list.addEventListener(touch, stop, { passive: true });
    return () => {
      stop();
      for (const touch of TOUCHES) list.removeEventListener(touch, stop);
    };
  }, [rows, current, reset]);
}

/** The row before it stays in view too, if there is room for both. */
function scrollToRow(list: HTMLElement, index: number): void {
  const row = list.children[index]?.getBoundingClientRect();
  if (row === undefined) return;
  const before = list.children[index - 1]?.getBoundingClientRect() ?? row;
  const top = row.bottom - before.top <= list.clientHeight ? before.top : row.top;
  list.scrollTop = Math.floor(list.scrollTop + top - list.getBoundingClientRect().top);
}
