/** A vote that runs: what is voted on, how long, how many have pressed; never who, and what only where it may be seen. */

import type { JSX } from "preact";
import { text } from "../catalogue.ts";
import { absentFrom, countsSeen, issuedIn, numberOf, presenceAt, voteClock } from "../figures.ts";
import { matterOf } from "../matter.ts";
import { CombTally } from "../parts/CombTally.tsx";
import { DrumClock } from "../parts/DrumClock.tsx";
import { ChoiceCounts } from "../parts/ResultCounts.tsx";
import type { Form, VotePart } from "../protocol.ts";
import { itemOf } from "../series.ts";
import { Matter } from "./Matter.tsx";
import { type Picture, stoppedAt } from "./picture.ts";
import { unbroken } from "./unbroken.ts";
import { type SceneProps, Wall } from "./Wall.tsx";
import { say } from "./words.ts";

/** Forms in which the hub itself takes the ballots; in the others people count when all is over. */
const TAKEN: ReadonlySet<Form> = new Set(["named", "secret"]);

export function Vote({ picture, now }: SceneProps): JSX.Element | null {
  const vote = picture.scene?.vote;
  if (vote === undefined) return null;
  const { kind, lines } = matterOf(picture, vote);
  const listed = lines.length > 0;
  return (
    <Wall picture={picture} now={now} name="vote" vote={vote} steps={9} class={`${vote.tally ? "w-live" : ""}${listed ? " w-listed" : ""}`}>
      <div class="w-question">
        <div class="w-kind">{unbroken(headOf(picture, vote, kind))}</div>
        <div class="w-box" data-box><Matter vote={vote} lines={lines} now={now}><h1 class="w-title">{unbroken(vote.title)}</h1></Matter></div>
        <div class="w-clock"><Clock picture={picture} vote={vote} now={now} /></div>
      </div>
      <Band picture={picture} vote={vote} />
    </Wall>
  );
}

function Band({ picture, vote }: { picture: Picture; vote: VotePart }): JSX.Element {
  const counts = countsSeen(vote);
  const { present, total } = presenceAt(vote, picture.attendance);
  const count = TAKEN.has(vote.form) ? issuedIn(vote) : total;
  return (
    <div class="w-band">
      <div class="w-big">{TAKEN.has(vote.form) ? vote.pressed : present}<i>/{count}</i></div>
      <div class="w-label">
        {say(!TAKEN.has(vote.form) ? "hall.present" : vote.form === "secret" ? "hall.ballots_in" : "hall.voted", { count })}
      </div>
      <div class="w-rule">
        {counts && <b class="w-gilt">{text("words.provisional")}</b>}
        {say(counts ? "hall.need" : "hall.passes_when", { needed: vote.needed, base: vote.base })}
      </div>
      {counts ? <ChoiceCounts counts={counts} provisional /> : <Comb picture={picture} vote={vote} />}
    </div>
  );
}

function headOf({ agenda }: Picture, vote: VotePart, kind: string | undefined): string {
  const number = numberOf(agenda, itemOf(vote));
  const form = vote.verifiable ? text("words.verifiable") : say(`hall.form_${vote.form}`);
  const item = number !== undefined && text("words.item", { number });
  return [vote.private && say("hall.private"), !kind?.startsWith(form) && form, kind, item].filter(Boolean).join(" · ");
}

function Clock({ picture, vote, now }: { vote: VotePart } & SceneProps): JSX.Element {
  if (vote.halt?.missing) return <div class="w-stage"><b class="w-gilt">{say("hall.halted_quorum")}</b><span>{say("hall.vote_paused")}</span></div>;
  const clock = voteClock(vote, stoppedAt(picture));
  if (clock === undefined) return <Stage vote={vote} />;
  return (
    <DrumClock
      times="vote"
      state={clock.state}
      total={clock.total}
      size={33}
      figure={8.5}
      remaining={() => clock.left(now.value)}
      {...(clock.state === "running" || picture.stopped?.kind === "lost" ? {} : { note: say("hall.vote_paused") })}
    />
  );
}

/** Without a clock a word says where the vote stands. */
function Stage({ vote }: { vote: VotePart }): JSX.Element {
  const open = vote.stage === "open";
  const word = open ? "hall.under_way" : vote.stage === "counting" ? "hall.counting" : "hall.vote_closed";
  return (
    <div class="w-stage">
      <b>{say(word)}</b>
      {!open && <span>{say("hall.awaits")}</span>}
    </div>
  );
}

function Comb({ picture, vote }: { picture: Picture; vote: VotePart }): JSX.Element {
  if (TAKEN.has(vote.form)) return <CombTally pressed={vote.pressed} waiting={Math.max(0, issuedIn(vote) - vote.pressed)} absent={absentFrom(vote)} />;
  const { present, absent } = presenceAt(vote, picture.attendance);
  return <CombTally pressed={present} waiting={0} absent={absent} />;
}
