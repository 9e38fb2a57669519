/** The drafts that one vote decides together, to be read out; until it opens each can be taken out. */

import type { JSX } from "preact";
import { adoptedIn, amendmentLine } from "../../hub/client/adopted-amendments.ts";
import { type MatterLine, matterOf } from "../../hub/client/matter.ts";
import { Key } from "../../hub/client/parts/Key.tsx";
import type { VotePart } from "../../hub/client/protocol.ts";
import { aboutOf } from "../../hub/client/series.ts";
import { textNamesOfItem, withOwnTexts } from "../../hub/client/vote-texts.ts";
import { bareTitle } from "./aloud.ts";
import type { Desk } from "./desk.ts";
import { numberOf } from "./facts.ts";
import { say } from "./words.ts";

const MOST_WHOLE = 6;

/** Candidates, amendments or changes of the programme, as tablets and wall have them. */
function Lines({ lines }: { lines: readonly MatterLine[] }): JSX.Element | null {
  return lines.length === 0 ? null : (
    <div class="scrolls together" tabIndex={0} role="region" aria-label={say("desk.question")}>
      {lines.map(({ lead, text }) => <p key={lead + text} class="matter-line">{lead}<b class="serif">{text}</b></p>)}
    </div>
  );
}

export function Drafts({ desk, vote }: { desk: Desk; vote: VotePart }): JSX.Element | null {
  const f = desk.facts.value;
  const about = aboutOf(f.proceedings, vote.about);
  if (vote.stage === "declared") return null;
  if (about?.is !== "consent") return <Lines lines={matterOf(f, vote).lines} />;
  const { series, drafts } = about;
  const { texts } = withOwnTexts(vote, f.own);
  const ready = vote.stage === "prepared";
  const parting = ready && f.fresh && f.may("TakeOut") && drafts.length > 1;
  return (
    <div class="scrolls together" tabIndex={0} role="region" aria-label={say("desk.drafts_listed")}>
      <ol class={!ready && drafts.length > MOST_WHOLE ? "folded" : ""}>
        {drafts.map((part) => (
          <li key={part.id}>
            <b>{numberOf(f.agenda, part.item)}</b>
            <b class="serif">{bareTitle(part.title)}</b>
            {texts && <span class="lb">{textNamesOfItem(texts, part.item)}</span>}
            {parting && <Key look="plain" label={`${say("desk.draft_out")}: ${part.title}`} onPress={() => desk.run({ open: { is: "takeOut", series, part } })}>{say("desk.draft_out")}</Key>}
            {adoptedIn(f.proceedings, vote, part.item ?? "").map(amendmentLine).map(({ lead, text }) => <p key={lead + text} class="amended"><b>{lead}:</b> {text}</p>)}
          </li>
        ))}
      </ol>
    </div>
  );
}
