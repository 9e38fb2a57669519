/** The key that opens the text of a vote, its adopted amendments, and the desk edge that leads back to the ballot. */

import type { JSX } from "preact";
import { type Adopted, adoptedIn } from "../../../hub/client/adopted-amendments.ts";
import { say } from "../../../hub/client/documents/words.ts";
import { DeskEdge } from "../../../hub/client/parts/DeskEdge.tsx";
import { DrumClock } from "../../../hub/client/parts/DrumClock.tsx";
import { GoldKey } from "../../../hub/client/parts/GoldKey.tsx";
import { Key } from "../../../hub/client/parts/Key.tsx";
import { ballotAlarm, ballotSentence } from "../../../hub/client/parts/MyBallotLine.tsx";
import type { VotePart } from "../../../hub/client/protocol.ts";
import { textName } from "../../../hub/client/vote-texts.ts";
import type { Tablet } from "../tablet.ts";
import { ticking } from "../vote-clock.ts";
import { ballotFace } from "../voting-face.ts";
import { backToBallot, readText, readableTexts } from "./ballot-reading.ts";

interface Props {
  tablet: Tablet;
  vote: VotePart;
}

export function ReadTextKey({ tablet, vote }: Props): JSX.Element | null {
  const texts = readableTexts(tablet, vote);
  const [first] = texts;
  if (first === undefined) return null;
  const label =
    texts.length > 1
      ? say("reader.read_texts", { count: texts.length })
      : say("reader.read_text", { name: textName(first).toLowerCase() });
  return (
    <Key icon="page" class="rd-read" onPress={() => readText(tablet, vote, first)}>
      {label}
    </Key>
  );
}

/** Return what the council has changed in the open text since it was issued. A rejected draft has no changes left. */
export function adoptedAmendments(tablet: Tablet): readonly Adopted[] {
  const vote = tablet.live.parts.vote.value;
  const document = tablet.reader.document.value;
  if (vote === undefined || vote.stage === "annulled" || vote.result?.passed === false) return [];
  const open = readableTexts(tablet, vote).find(({ version }) => document?.versions.some(({ id }) => id === version));
  return open ? adoptedIn(tablet.live.parts.proceedings.value, vote, open.item) : [];
}

export function BallotEdge({ tablet, vote }: Props): JSX.Element {
  const texts = readableTexts(tablet, vote);
  const at = texts.findIndex(({ version }) => version === tablet.reader.place.value?.version);
  const [open, next] = [texts[at], texts[(at + 1) % texts.length]];
  const face = ballotFace(tablet.live.ballot.value, vote, tablet.fresh.value);
  const nextKey = next && next !== open && (
    <Key onPress={() => readText(tablet, vote, next)}>
      {say("reader.next_text", { at: at + 1, count: texts.length })}
    </Key>
  );
  return (
    <DeskEdge
      stateFirst
      alarm={ballotAlarm(face)}
      bold={ballotSentence(face)}
      lead={vote.seconds > 0 && <DrumClock times="vote" size={4} figure={1.5} {...ticking(tablet, vote)} />}
      small={open ? say("reader.text_voted_on", { name: textName(open) }) : say("reader.text_not_voted_on")}
      acts={open ? nextKey : <ReadTextKey tablet={tablet} vote={vote} />}
      gold={
        <GoldKey
          mode="now"
          act="ballot"
          icon="vote"
          label={say("reader.back_to_ballot")}
          onAct={() => backToBallot(tablet)}
        />
      }
    />
  );
}
