/** What waits for a delegate on their home page. */

import { computed, effect, signal } from "@preact/signals";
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
  const { link, parts } = tablet.live;
  const connected = computed(() => link.value.open && isDelegate(tablet));
  const voting = computed(() => parts.vote.value?.stage === "open");
  // Only a tablet that was away asks as soon as a vote closes, not the whole hall at once.
  let behind = true;
  const refresh = (): void => {
    if (!connected.peek() || voting.peek()) return;
    behind = false;
    load().catch(() => null);
  };
  effect(() => {
    if (!connected.value) behind = true;
    else if (!voting.value && behind) refresh();
  });
  setInterval(refresh, REFRESH_MS);
}
