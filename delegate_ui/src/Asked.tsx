/** What a vote asks: its title and what it is about, never cut; where room is short it scrolls in itself. */

import type { JSX } from "preact";
import { type Matter, matterOf } from "../../hub/client/matter.ts";
import { MatterLines } from "../../hub/client/parts/MatterLines.tsx";
import type { PastVoteShape, VotePart } from "../../hub/client/protocol.ts";
import { withOwnTexts } from "../../hub/client/vote-texts.ts";
import { ReadOn } from "./ReadOn.tsx";
import type { Tablet } from "./tablet.ts";
import { say } from "./words.ts";

type AnyVote = VotePart | PastVoteShape;

export function matterOn(tablet: Tablet, vote: AnyVote): Matter {
  const { session, agenda, proceedings, versions, elections, own } = tablet.live.parts;
  const named = "at" in vote ? vote : withOwnTexts(vote, own.value);
  return matterOf({ session: session.value, agenda: agenda.value, proceedings: proceedings.value, versions: versions.value, elections: elections.value }, named);
}

export function Listed({ tablet, vote }: { tablet: Tablet; vote: AnyVote }): JSX.Element {
  // A paper sheet is marked on no tablet, so its names stand nowhere else until the result.
  const onPaper = vote.form === "paper" && vote.sheet_result === undefined ? vote.sheet?.lines : undefined;
  const persons = onPaper?.map(({ name, posts }) => ({ lead: "", text: [name, posts].filter(Boolean).join(", ") }));
  return <MatterLines class="listed" lines={persons ?? matterOn(tablet, vote).lines} />;
}

/** In letters. A longer title is set smaller, so that it stays whole. */
const LONG_TITLE = 160;

export function titleClass(title: string): string {
  return title.length > LONG_TITLE ? "serif long" : "serif";
}

export function Asked({ tablet, vote, id }: { tablet: Tablet; vote: AnyVote; id: string }): JSX.Element {
  return (
    <div class="asked" tabIndex={0}>
      <h1 class={titleClass(vote.title)} id={id} tabIndex={-1}>{vote.title}</h1>
      <Listed tablet={tablet} vote={vote} />
      <ReadOn />
    </div>
  );
}

export function Private({ vote }: { vote: AnyVote }): JSX.Element | null {
  return vote.private ? <b class="tag">{say("tablet.private")}</b> : null;
}
