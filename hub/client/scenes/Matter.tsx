/** What is voted on, whole: its title, and the lines below it. */

import type { ComponentChildren, JSX } from "preact";
import type { MatterLine } from "../matter.ts";
import { MatterLines } from "../parts/MatterLines.tsx";
import type { VotePart } from "../protocol.ts";
import { Pages } from "./Pages.tsx";
import { unbroken } from "./unbroken.ts";
import type { SceneProps } from "./Wall.tsx";
import { say } from "./words.ts";

interface MatterProps extends Pick<SceneProps, "now"> {
  vote: VotePart;
  lines?: readonly MatterLine[];
  /** The title. */
  children: ComponentChildren;
}

/** The lines turn below the title. A title that leaves them no room, or is too long by itself, turns with them. */
export function Matter({ vote, lines = [], now, children }: MatterProps): JSX.Element {
  const turning = vote.declared_at === undefined ? { now, since: vote.opened_at ?? 0, seconds: vote.seconds } : { now, since: vote.declared_at };
  return (
    <Pages class="w-whole" {...turning}>
      {children}
      {lines.length > 0 && (
        <Pages class="w-matter" {...turning}>
          <MatterLines class="w-drafts" lines={lines.map(({ lead, text }) => ({ lead: unbroken(lead), text: unbroken(text) }))} />
        </Pages>
      )}
    </Pages>
  );
}

/** A result's title, after what kind of vote it was. */
export function Question({ vote, kind }: { vote: VotePart; kind: string | undefined }): JSX.Element {
  const head = [vote.private && say("hall.private"), kind].filter(Boolean).join(" · ");
  // "… đã thông qua:" before the title would read as the draft's own result.
  const separator = vote.amendments?.length ? " · " : ": ";
  return <h1 class="w-question">{head !== "" && <b>{head}{separator}</b>}{unbroken(vote.title)}</h1>;
}
