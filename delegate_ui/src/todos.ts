/** What waits for a delegate on their home page. */

import { effect, signal } from "@preact/signals";
import { fetched } from "../../hub/client/documents/shelf.ts";
import type { Tablet } from "./tablet.ts";

interface Todo {
  readonly title: string;
  readonly path: string;
}

const REFRESH_MS = 120_000;

export const todos = signal<readonly Todo[]>([]);

export const isDelegate = ({ live }: Tablet): boolean => live.parts.own.value?.roles.includes("delegate") ?? false;

function isTodo(value: unknown): value is Todo {
  return typeof value === "object" && value !== null && "title" in value && "path" in value;
}

async function load(): Promise<void> {
  const list: unknown = await (await fetched("/shelf/waiting")).json();
  if (Array.isArray(list)) todos.value = list.filter((item) => isTodo(item));
}

/** Keeps the list fresh, except during a vote, when ballots come first. Without the hub it stays as it is. */
export function watchTodos(tablet: Tablet): void {
  const refresh = (): void => {
    if (tablet.live.parts.vote.peek()?.stage !== "open") load().catch(() => null);
  };
  let started = false;
  effect(() => {
    if (started || !isDelegate(tablet)) return;
    started = true;
    refresh();
    setInterval(refresh, REFRESH_MS);
  });
}
