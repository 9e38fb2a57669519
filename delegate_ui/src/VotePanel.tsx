/** A vote beside the agenda: for whom it does not ask, after its close, and its result as far as it may be seen. */

import type { ComponentChildren, JSX } from "preact";
import { text } from "../../hub/client/catalogue.ts";
import { countsSeen, numberOf } from "../../hub/client/figures.ts";
import { moment } from "../../hub/client/format.ts";
import { DrumClock } from "../../hub/client/parts/DrumClock.tsx";
import { Icon } from "../../hub/client/parts/Icon.tsx";
import { DeclaredResult, LiveCounts } from "../../hub/client/parts/ResultCounts.tsx";
import { SheetTable } from "../../hub/client/parts/SheetTable.tsx";
import { NoVerdict } from "../../hub/client/parts/Verdict.tsx";
import type { VotePart } from "../../hub/client/protocol.ts";
import { standingNotes } from "../../hub/client/results.ts";
import { itemOf } from "../../hub/client/series.ts";
import { Asked, Private, matterOn } from "./Asked.tsx";
import { pollOf } from "./box/device.ts";
import { Unreviewed } from "./box/Parts.tsx";
import { Receipt } from "./box/Receipt.tsx";
import { waitText } from "./box/words.ts";
import { onTablets } from "./page.ts";
import { RoomHands } from "./RoomHands.tsx";
import type { Tablet } from "./tablet.ts";
import { ticking } from "./vote-clock.ts";
import { formOf, whyNot } from "./voting-face.ts";
import { said, say } from "./words.ts";

export function VotePanel({ tablet, vote }: { tablet: Tablet; vote: VotePart }): JSX.Element {
  return (
    <section class="pn now votes" aria-labelledby="title">
      <div class="it">
        <VoteHead tablet={tablet} vote={vote} />
        <Asked tablet={tablet} vote={vote} id="title" />
      </div>
      <div class="rows body" tabIndex={0} aria-labelledby="title">
        <Standing tablet={tablet} vote={vote} />
        <Receipt tablet={tablet} vote={vote.id} />
        <RoomHands key={vote.id} tablet={tablet} vote={vote} />
      </div>
    </section>
  );
}

/** "BIỂU QUYẾT · Mục 46 · công khai, ghi tên". */
export function VoteHead({ tablet, vote, children }: { tablet: Tablet; vote: VotePart; children?: ComponentChildren }): JSX.Element {
  const number = numberOf(tablet.live.parts.agenda.value, itemOf(vote));
  const facts = [matterOn(tablet, vote).kind, number !== undefined && text("words.item", { number }), say(formOf(vote))];
  return <div class="k"><b>{say("tablet.vote_heading")}</b> · {facts.filter(Boolean).join(" · ")}{children}<Private vote={vote} /><Unreviewed vote={vote} /></div>;
}

function Standing({ tablet, vote }: { tablet: Tablet; vote: VotePart }): JSX.Element {
  switch (vote.stage) {
    case "declared": return <Declared vote={vote} />;
    case "annulled": return <Annulled tablet={tablet} vote={vote} />;
    case "open": return <Open tablet={tablet} vote={vote} />;
    default: return <Closed tablet={tablet} vote={vote} />;
  }
}

/** Open, and not for this person, or not on tablets. */
function Open({ tablet, vote }: { tablet: Tablet; vote: VotePart }): JSX.Element {
  const own = tablet.live.parts.own.value;
  const why = own && whyNot(own, vote);
  return (
    <div class="vo">
      {onTablets(vote) && <DrumClock times="vote" size={8.25} {...ticking(tablet, vote)} />}
      <div>
        {why && <p class="whynot"><Icon name="danger" /><span>{said(why)}</span></p>}
        {onTablets(vote) && <p class="l">{say("tablet.pressed", { pressed: vote.pressed, present: vote.present })}</p>}
      </div>
    </div>
  );
}

function Closed({ tablet, vote }: { tablet: Tablet; vote: VotePart }): JSX.Element {
  const box = pollOf(tablet.live)?.box;
  const wait = box && waitText(box);
  if (wait) return <p class="st" role="status">{wait}</p>;
  const counts = countsSeen(vote);
  if (vote.sheet && vote.sheet_result) return <SheetTable sheet={vote.sheet} result={vote.sheet_result} unreached={vote.unreached} provisional />;
  return (
    <>
      <p class="st">{say(vote.stage === "counting" ? "tablet.vote_counting" : "tablet.vote_closed")}</p>
      {counts ? <LiveCounts counts={counts} needed={vote.needed} /> : <p class="l">{say("tablet.vote_result_later")}</p>}
    </>
  );
}

function Declared({ vote }: { vote: VotePart }): JSX.Element | null {
  const { result, tally } = vote;
  const counts = countsSeen(vote);
  if (vote.sheet && vote.sheet_result) return <SheetTable sheet={vote.sheet} result={vote.sheet_result} unreached={vote.unreached} />;
  if (result === undefined || tally === undefined || counts === undefined) return <p class="l">{say("tablet.vote_unseen")}</p>;
  const note = vote.declared_at === undefined ? undefined : say("tablet.declared_at", { time: moment(vote.declared_at / 1000) });
  return <DeclaredResult vote={vote} result={result} counts={counts} note={note} />;
}

function Annulled({ tablet, vote }: { tablet: Tablet; vote: VotePart }): JSX.Element {
  return (
    <>
      <NoVerdict outcome="annulled" />
      {vote.box_lost && <p class="l">{say("tablet.box_lost")}</p>}
      {vote.reason && <p class="l">{say("tablet.reason", { reason: vote.reason })}</p>}
      {standingNotes(tablet.live.parts.agenda.value, vote.standing).map((note) => <p key={note} class="l"><b>{note}</b></p>)}
    </>
  );
}
