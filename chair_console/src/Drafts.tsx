/** The drafts that one vote decides together, to be read out; until it opens each can be taken out. */

import type { JSX } from "preact";
import { Key } from "../../hub/client/parts/Key.tsx";
import type { VotePart } from "../../hub/client/protocol.ts";
import { aboutOf } from "../../hub/client/series.ts";
import { matterOf } from "./aloud.ts";
import type { Desk } from "./desk.ts";
import { numberOf } from "./facts.ts";
import { say } from "./words.ts";

const MOST_WHOLE = 6;

export function Drafts({ desk, vote }: { desk: Desk; vote: VotePart }): JSX.Element | null {
  const f = desk.facts.value;
  const about = aboutOf(f.proceedings, vote.about);
  if (about?.is !== "consent" || vote.stage === "declared") return null;
  const { series, drafts } = about;
  const ready = vote.stage === "prepared";
  const parting = ready && f.fresh && f.may("TakeOut") && drafts.length > 1;
  return (
    <div class="scrolls together" tabIndex={0} role="region" aria-label={say("desk.drafts_listed")}>
      <ol class={!ready && drafts.length > MOST_WHOLE ? "folded" : ""}>
        {drafts.map((part) => (
          <li key={part.id}>
            <b>{numberOf(f.agenda, part.item)}</b>
            <b class="serif">{matterOf(part.title)}</b>
            {parting && <Key look="plain" label={`${say("desk.draft_out")}: ${part.title}`} onPress={() => desk.run({ open: { is: "takeOut", series, part } })}>{say("desk.draft_out")}</Key>}
          </li>
        ))}
      </ol>
    </div>
  );
}
