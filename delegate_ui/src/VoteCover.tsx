/** The vote covers everything: its title, its clock, three equal choices, and what is certain about my ballot. */

import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { text } from "../../hub/client/catalogue.ts";
import { moment } from "../../hub/client/format.ts";
import type { MyBallot } from "../../hub/client/my-ballot.ts";
import type { Ballot } from "../../hub/client/parts/ballot.ts";
import { Choices } from "../../hub/client/parts/Choices.tsx";
import { DeskEdge } from "../../hub/client/parts/DeskEdge.tsx";
import { DrumClock } from "../../hub/client/parts/DrumClock.tsx";
import { Icon } from "../../hub/client/parts/Icon.tsx";
import { Key } from "../../hub/client/parts/Key.tsx";
import { ballotAlarm, MyBallotLine } from "../../hub/client/parts/MyBallotLine.tsx";
import type { Choice, VotePart } from "../../hub/client/protocol.ts";
import { type Explained, explain, ruleText } from "../../hub/client/why.ts";
import { Asked } from "./Asked.tsx";
import { Away } from "./Away.tsx";
import { readableTexts } from "./documents/ballot-reading.ts";
import { ReadTextKey } from "./documents/BallotText.tsx";
import { PageKept } from "./documents/InSitting.tsx";
import { Marked } from "./Header.tsx";
import { MicrophoneTag } from "./Microphone.tsx";
import type { Tablet } from "./tablet.ts";
import { ticking } from "./vote-clock.ts";
import { VoteHead } from "./VotePanel.tsx";
import { ballotFace, hurry, missedHint, type Trouble, troubleOf } from "./voting-face.ts";
import { reasonText, say } from "./words.ts";

const TITLE = "vote-title";

export interface CoverProps { tablet: Tablet; vote: VotePart; above: JSX.Element }

export function VoteCover({ tablet, vote, above, onPress }: CoverProps & { onPress: (choice: Choice) => void }): JSX.Element {
  const { live } = tablet;
  const mine = live.ballot.value;
  const face = ballotFace(mine, vote, tablet.fresh.value);
  const trouble = troubleOf(mine, vote, live.parts.own.value);
  const closed = trouble !== undefined && trouble !== "refused";
  return (
    <main class="cover">
      {above}
      <Away tablet={tablet} />
      {vote.interrupted_at !== undefined && <Interrupted at={vote.interrupted_at} quorum={vote.halt !== undefined} />}
      <div class="votebox">
        <div class="vt">
          <VoteHead tablet={tablet} vote={vote}><Marked session={live.parts.session.value} /><MicrophoneTag tablet={tablet} /></VoteHead>
          <Asked tablet={tablet} vote={vote} id={TITLE} />
        </div>
        {(vote.form !== "hands" || vote.seconds > 0) && <VoteClock tablet={tablet} vote={vote} />}
        <Choices titleId={TITLE} ballot={closed ? { ...face, open: false } : face} onPress={onPress} />
      </div>
      <MyEdge tablet={tablet} vote={vote} mine={mine} face={face} trouble={trouble} />
    </main>
  );
}

function VoteClock({ tablet, vote }: { tablet: Tablet; vote: VotePart }): JSX.Element {
  return (
    <DrumClock
      times="vote" size={8.25} figure={2.125}
      {...ticking(tablet, vote)}
    />
  );
}

export function Interrupted({ at, quorum }: { at: number; quorum: boolean }): JSX.Element {
  return (
    <div class="away" role="alert">
      <Icon name="pause" />
      <div><b>{say(quorum ? "tablet.interrupted_quorum" : "tablet.interrupted", { time: moment(at / 1000) })}.</b> <span>{say("tablet.interrupted_hint")}</span></div>
    </div>
  );
}

interface MyEdgeProps { tablet: Tablet; vote: VotePart; mine: MyBallot; face: Ballot; trouble: Trouble | undefined }

export function MyEdge({ tablet, vote, mine, face, trouble }: MyEdgeProps): JSX.Element {
  const late = !trouble && mine.phase === "not_chosen" && hurry(mine, vote, tablet.live.now.value);
  const [asked, ask] = useState(false);
  const why = trouble === "refused" ? explain({ reason: mine.refused ?? "" }, tablet.live.parts.session.value?.citations) : undefined;
  const whyKey = why && <Key look="tall" pressed={asked} onPress={() => ask(!asked)}>{text("words.why")}</Key>;
  const stop = mine.mayDrop && (
    <Key look="tall" onPress={tablet.live.dropPress}>{text("words.stop_sending")}</Key>
  );
  const reading = readableTexts(tablet, vote).length > 0 ? <ReadTextKey tablet={tablet} vote={vote} /> : !trouble && <PageKept tablet={tablet} />;
  // On the edge and not in a strip: the press that takes it away must not move the choices.
  const missed = late ? undefined : missedHint(mine);
  const again = missed && { bold: say("tablet.vote_again"), hint: say(missed) };
  const line = again ? <Sentence icon="danger" bad {...again} /> : <MyBallotLine ballot={face} />;
  const lineAlarm = again ? `${again.bold}. ${again.hint}` : ballotAlarm(face);
  const state = trouble ? <TroubleLine trouble={trouble} mine={mine} why={asked ? why : undefined} /> : late ? <Hurry /> : line;
  const alarm = trouble === undefined ? lineAlarm : trouble === "interrupted" ? undefined : asked && why ? ruleOf(why) : troubleText(trouble, mine).join(". ");
  return (
    <div class={late ? "mine hurry" : "mine"}>
      <DeskEdge stateFirst state={state} alarm={alarm} acts={<>{stop}{whyKey}{!stop && !whyKey && reading}</>} />
      {/* A region of its own, there from the start: what appears in it is said at once. */}
      <div class="vh" role="alert">{late ? say("tablet.hurry") : ""}</div>
    </div>
  );
}

function Hurry(): JSX.Element {
  return <Sentence icon="clock" bold={say("tablet.hurry")} hint={say("tablet.hurry_hint")} />;
}

function troubleText(trouble: Trouble, mine: MyBallot): readonly [string, string] {
  switch (trouble) {
    case "superseded": return [say("tablet.superseded"), recordedText(mine) ?? say("tablet.superseded_hint")];
    case "settled": return [say("tablet.hands_settled"), say("tablet.hands_settled_hint")];
    case "refused": return [say("tablet.ballot_refused"), reasonText(mine.refused ?? "")];
    case "interrupted": return [recordedText(mine) ?? say("tablet.not_recorded_yet"), say("tablet.interrupted_wait")];
  }
}

function recordedText({ recorded }: MyBallot): string | undefined {
  if (recorded === undefined) return undefined;
  const time = moment(recorded.at / 1000);
  return recorded.choice === undefined
    ? text("words.ballot_cast", { time })
    : text("words.ballot_recorded", { time, choice: text(`words.${recorded.choice}`) });
}

interface TroubleProps { trouble: Trouble; mine: MyBallot; why: Explained | undefined }

function ruleOf({ rule, citation }: Explained): string {
  return [rule, citation && ruleText("rules.cited", { citation })].filter(Boolean).join(" ");
}

/** While it was asked why, the rule stands in place of what was said: nothing opens over a vote, and nothing moves for it. */
function TroubleLine({ trouble, mine, why }: TroubleProps): JSX.Element {
  const [bold, hint] = troubleText(trouble, mine);
  const told = why === undefined ? {} : { told: ruleOf(why) };
  const bad = trouble === "superseded" || trouble === "refused";
  return <Sentence icon={bad ? "danger" : "pause"} bold={bold} hint={hint} bad={bad} {...told} />;
}

interface SentenceProps { icon: "done" | "clock" | "pause" | "danger"; bold: string; hint: string; bad?: boolean; told?: string }

/** What is told in place of the sentence takes the room the sentence had. */
export function Sentence({ icon, bold, hint, bad, told }: SentenceProps): JSX.Element {
  return (
    <div class={bad ? "bs bad trouble" : "bs"}>
      <span class="bg"><Icon name={icon} /></span>
      <div class={told === undefined ? "" : "under-told"}>
        <b>{bold}</b><span>{hint}</span>
        {told !== undefined && <p class="told" tabIndex={0}>{told}</p>}
      </div>
    </div>
  );
}
