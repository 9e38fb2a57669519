/** The links from the tablet to a delegate's home page. */

import type { JSX } from "preact";
import { MEETINGS } from "./own-pages.ts";
import type { Tablet } from "./tablet.ts";
import { isDelegate, todos } from "./todos.ts";
import { say } from "./words.ts";

/** Between sittings there is room for the first to-dos themselves. */
export function Waiting({ tablet }: { tablet: Tablet }): JSX.Element | null {
  if (!isDelegate(tablet)) return null;
  return (
    <p class="own-pages">
      {todos.value.slice(0, 3).map((todo) => <a key={todo.title} class="key" href={todo.path}>{todo.title}</a>)}
      <a class="key plain" href={MEETINGS}>{say("tablet.choose_meeting")}</a>
    </p>
  );
}
