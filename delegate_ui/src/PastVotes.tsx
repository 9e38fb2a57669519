/** The votes that are over, as far as these eyes may read them. */

import type { JSX } from "preact";
import { text } from "../../hub/client/catalogue.ts";
import { itemSubject } from "../../hub/client/item-subject.ts";
import { countsOf, numberOf } from "../../hub/client/figures.ts";
import { dated, digest } from "../../hub/client/format.ts";
import { ChoiceMark, Icon } from "../../hub/client/parts/Icon.tsx";
import { SheetTable } from "../../hub/client/parts/SheetTable.tsx";
import { ChoiceCounts, OtherCounts } from "../../hub/client/parts/ResultCounts.tsx";
import { NoVerdict, Verdict } from "../../hub/client/parts/Verdict.tsx";
import { WhyFold } from "../../hub/client/parts/Why.tsx";
import type { PastVoteShape, TallyShape } from "../../hub/client/protocol.ts";
import { verdictText } from "../../hub/client/verdict.ts";
import { pastOutcome, repeatReason, stands } from "../../hub/client/results.ts";
import { itemOf } from "../../hub/client/series.ts";
import { sayBallot } from "../../hub/client/sheet-words.ts";
import { explainOutcome } from "../../hub/client/why-outcome.ts";
import { Asked, Listed, Private, matterOn } from "./Asked.tsx";
import { Unreviewed } from "./box/Parts.tsx";
import { Receipt } from "./box/Receipt.tsx";
import { trackerText } from "./box/words.ts";
import { Panel } from "./Panel.tsx";
import { pastBallot } from "./past-ballot.ts";
import type { Tablet } from "./tablet.ts";
import { formOf } from "./voting-face.ts";
import { say } from "./words.ts";

export function PastVotes({ tablet }: { tablet: Tablet }): JSX.Element {
  const votes = tablet.live.parts.votes.value;
  const list = (votes?.order ?? []).flatMap((id) => votes?.votes[id] ?? []).reverse();
  return (
    <Panel tablet={tablet} title={say("tablet.votes")} note={say("tablet.votes_count", { count: list.length })}>
      <div class="past-heads" aria-hidden="true">
        <span>{say("tablet.past_matter")}</span><span>{sayBallot("ballots.result")}</span>
        {tablet.live.parts.own.value?.may_vote && <span>{say("tablet.mine")}</span>}
      </div>
      <ol class="past">
        {list.map((past) => <Row key={past.id} tablet={tablet} past={past} />)}
      </ol>
    </Panel>
  );
}

function outcomeOf(past: PastVoteShape): string {
  if (past.sheet_result && stands(past)) return declaredWord(past.sheet_result.lines.length);
  const outcome = pastOutcome(past);
  if (outcome === "adopted" || outcome === "rejected") return verdictText(past, outcome === "adopted");
  return outcome === "unseen" ? say("tablet.vote_unseen") : text(`words.${outcome}`);
}

function Row({ tablet, past }: { tablet: Tablet; past: PastVoteShape }): JSX.Element {
  return (
    <li>
      <div>
        <button type="button" class="go serif" onClick={() => { tablet.view.value = { is: "vote", id: past.id }; }}>{itemSubject(past.title, tablet.live.parts.agenda.value)}</button>
        <Listed tablet={tablet} vote={past} />
        <Facts tablet={tablet} past={past} />
      </div>
      <div>
        <b>{outcomeOf(past)}</b>
        {past.result && past.tally && <small>{text("words.need_got", { needed: past.result.needed, total: past.result.base, got: past.tally.in_favour })}</small>}
      </div>
      <Mine tablet={tablet} past={past} />
    </li>
  );
}

function Facts({ tablet, past }: { tablet: Tablet; past: PastVoteShape }): JSX.Element {
  const number = numberOf(tablet.live.parts.agenda.value, itemOf(past));
  const facts = [number !== undefined && text("words.item", { number }), matterOn(tablet, past).kind, say(formOf(past)), dated(past.at / 1000)];
  return <div class="k">{facts.filter(Boolean).join(" · ")}<Private vote={past} /><Unreviewed vote={past} /></div>;
}

function Mine({ tablet, past }: { tablet: Tablet; past: PastVoteShape }): JSX.Element | null {
  const mine = pastBallot(tablet.live.parts.own.value, past);
  if (mine === undefined) return null;
  const receipt = tablet.booth.value?.voter.receipts.of(past.id);
  return (
    <div class="my">
      {mine.mark === "lock" ? <Icon name="lock" /> : mine.mark && <ChoiceMark choice={mine.mark} filled />}
      <div><b><span class="whose">{say("tablet.mine")}: </span>{mine.word}</b> <small>{receipt ? trackerText(receipt.tracker) : mine.note}</small></div>
    </div>
  );
}

const declaredWord = (count: number): string => `${sayBallot("ballots.result")}: ${sayBallot("ballots.persons", { count })}`;

export function PastVote({ tablet, id }: { tablet: Tablet; id: string }): JSX.Element {
  const past = tablet.live.parts.votes.value?.votes[id];
  return (
    <Panel tablet={tablet} title={say("tablet.votes")}>
      {past && (
        <>
          <div class="it">
            <Facts tablet={tablet} past={past} />
            <Asked tablet={tablet} vote={past} id="title" />
          </div>
          {past.sheet && past.sheet_result && stands(past) ? <SheetTable sheet={past.sheet} result={past.sheet_result} unreached={past.unreached} /> : <End past={past} />}
          <Mine tablet={tablet} past={past} />
          <WhyFold why={stands(past) && !past.sheet_result ? explainOutcome(past) : undefined} />
          {past.tally && <Counts past={past} tally={past.tally} />}
          <Receipt tablet={tablet} vote={id} />
          {past.result && <p class="l k">{text("words.journal_digest", { digest: digest(past.result.digest) })}</p>}
          {past.repeat_reason && <p class="l">{repeatReason(past)}</p>}
          {past.reason && <p class="l">{say("tablet.reason", { reason: past.reason })}</p>}
        </>
      )}
    </Panel>
  );
}

function End({ past }: { past: PastVoteShape }): JSX.Element {
  const outcome = pastOutcome(past);
  if (outcome === "annulled" || outcome === "replaced") return <NoVerdict outcome={outcome} />;
  if (past.result === undefined || past.tally === undefined) return <p class="l">{say("tablet.vote_unseen")}</p>;
  return <Verdict vote={past} result={past.result} inFavour={past.tally.in_favour} />;
}

function Counts({ past, tally }: { past: PastVoteShape; tally: TallyShape }): JSX.Element {
  // The list of past votes does not tell how many were absent.
  const counts = countsOf({ ...past, absent: 0 }, tally);
  return <div class="res"><ChoiceCounts counts={counts} /><OtherCounts counts={counts} without="words.absent" /></div>;
}
