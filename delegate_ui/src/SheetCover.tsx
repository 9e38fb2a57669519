/** A personnel ballot covers everything: its persons line by line, a look back before sending, and then nothing of it. */

import type { ComponentChildren, JSX } from "preact";
import { useState } from "preact/hooks";
import { DrumClock } from "../../hub/client/parts/DrumClock.tsx";
import { Icon } from "../../hub/client/parts/Icon.tsx";
import { Key } from "../../hub/client/parts/Key.tsx";
import { DeskEdge } from "../../hub/client/parts/DeskEdge.tsx";
import { GoldKey } from "../../hub/client/parts/GoldKey.tsx";
import type { SheetShape, VotePart } from "../../hub/client/protocol.ts";
import { kindWord, sayBallot } from "../../hub/client/sheet-words.ts";
import { Asked } from "./Asked.tsx";
import { Away } from "./Away.tsx";
import { sayBox } from "./box/words.ts";
import { Marked } from "./Header.tsx";
import { nextWanting, progressOf, validityOf } from "./marking.ts";
import { MicrophoneTag } from "./Microphone.tsx";
import { ReviewKeys, SheetReview } from "./SheetReview.tsx";
import { SheetLines, goTo } from "./SheetLines.tsx";
import type { Tablet } from "./tablet.ts";
import { ticking } from "./vote-clock.ts";
import { VoteHead } from "./VotePanel.tsx";
import { type CoverProps, Interrupted, MyEdge } from "./VoteCover.tsx";
import { ballotFace, missedHint, troubleOf } from "./voting-face.ts";
import { say } from "./words.ts";

const TITLE = "vote-title";

export interface SheetProps { tablet: Tablet; vote: VotePart; sheet: SheetShape }

export function SheetCover({ above, ...props }: SheetProps & { above: JSX.Element }): JSX.Element {
  const { tablet, vote } = props;
  const [reviewing, review] = useState(false);
  const mine = tablet.live.ballot.value;
  const face = ballotFace(mine, vote, tablet.fresh.value);
  const trouble = troubleOf(mine, vote);
  const marking = face.pending === undefined && face.castAt === undefined && trouble === undefined;
  return (
    <SheetFrame tablet={tablet} vote={vote} above={above}>
      {face.castAt !== undefined ? <InBox vote={vote} /> : reviewing ? <SheetReview {...props} /> : <SheetLines {...props} />}
      {!marking
        ? <MyEdge tablet={tablet} vote={vote} mine={mine} face={face} trouble={trouble} />
        : reviewing
          ? <ReviewKeys {...props} onEdit={() => review(false)} />
          : <MarkingEdge {...props} onReview={() => review(true)} />}
    </SheetFrame>
  );
}

export function SheetFrame({ tablet, vote, above, children }: CoverProps & { children: ComponentChildren }): JSX.Element {
  return (
    <main class="cover sheets">
      {above}
      <Away tablet={tablet} />
      {vote.interrupted_at !== undefined && <Interrupted at={vote.interrupted_at} quorum={vote.halt !== undefined} />}
      <Head tablet={tablet} vote={vote} />
      {children}
    </main>
  );
}

function Head({ tablet, vote }: { tablet: Tablet; vote: VotePart }): JSX.Element {
  const { live } = tablet;
  return (
    <div class="sheethead">
      <div class="vt">
        <VoteHead tablet={tablet} vote={vote}>{vote.sheet && ` · ${kindWord(vote.sheet)}`}<Marked session={live.parts.session.value} /><MicrophoneTag tablet={tablet} /></VoteHead>
        <Asked tablet={tablet} vote={vote} id={TITLE} />
      </div>
      <DrumClock
        times="vote" size={5.5} figure={1.25}
        {...ticking(tablet, vote)}
      />
    </div>
  );
}

/** Nothing of the ballot is left on the screen once it is in the box. */
function InBox({ vote }: { vote: VotePart }): JSX.Element {
  return (
    <div class="inbox">
      <Icon name="lock" />
      <h2 class="serif">{sayBallot("ballots.in_box")}</h2>
      <p>{sayBallot("ballots.in_box_hint")}</p>
      <p class="k">{sayBallot("ballots.pressed", { pressed: vote.pressed, present: vote.present })}</p>
    </div>
  );
}

export function MarkingEdge({ tablet, vote, sheet, onReview }: SheetProps & { onReview: () => void }): JSX.Element {
  const marks = tablet.marking.marks.value;
  const { done, of } = progressOf(sheet, marks);
  const posts = sheet.parts !== undefined;
  const next = nextWanting(sheet, marks, -1);
  const whole = validityOf(sheet, marks) === "valid";
  const missed = done === 0 ? missedHint(tablet.live.ballot.value) : undefined;
  return (
    <div class="mine">
      <DeskEdge
        stateFirst
        lead={<b class="disc big count" aria-hidden="true">{done}</b>}
        small={missed ? say(missed) : whole ? sayBallot("ballots.all_marked") : vote.verifiable ? sayBox("booth.not_kept") : sayBallot("ballots.kept", { count: of - done })}
        bold={missed ? say("tablet.vote_again") : sayBallot(posts ? "ballots.progress_posts" : "ballots.progress", { done, of })}
        acts={!whole && (
          <>
            {next !== undefined && <Key look="tall" class="half" icon="down" onPress={() => goTo(next)}>{sayBallot(posts ? "ballots.next_post" : "ballots.next_unmarked")}</Key>}
            <Key look="tall" class="half" icon="page" onPress={onReview}>{sayBallot("ballots.review")}</Key>
          </>
        )}
        gold={whole && <GoldKey mode="now" act="review" icon="page" label={sayBallot("ballots.review")} onAct={onReview} />}
      />
    </div>
  );
}
