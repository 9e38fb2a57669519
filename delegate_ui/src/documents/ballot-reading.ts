/** Lets the open ballot make way for the text that is voted on, and brings it back. */

import { batch, computed } from "@preact/signals";
import type { TextShape, VotePart } from "../../../hub/client/protocol.ts";
import { withOwnTexts } from "../../../hub/client/vote-texts.ts";
import { covers } from "../page.ts";
import type { Tablet } from "../tablet.ts";
import { hurry } from "../voting-face.ts";
import type { Place } from "./reader.ts";
import { isReading, toReader } from "./showing.ts";

/** The vote whose text is being read, and where the reader was before. */
export interface BallotReading {
  readonly vote: string;
  readonly from: Place | undefined;
}

export function showsBallot({ live, ballotReading }: Tablet): boolean {
  const vote = live.parts.vote.value;
  return covers(vote, live.parts.own.value) && ballotReading.value?.vote !== vote?.id;
}

export function readableTexts({ live, reader }: Tablet, vote: VotePart): readonly TextShape[] {
  const onPaper = [reader.closedItem.value, ...(reader.shelf.value?.onPaper ?? [])];
  return (withOwnTexts(vote, live.parts.own.value).texts ?? []).filter(
    ({ item, withdrawn }) => !withdrawn && !onPaper.includes(item),
  );
}

export function readText(tablet: Tablet, vote: VotePart, { version }: TextShape): void {
  const { reader, ballotReading } = tablet;
  batch(() => {
    if (showsBallot(tablet)) ballotReading.value = { vote: vote.id, from: reader.place.value };
    reader.searching.value = false;
    reader.act.value = undefined;
    if (reader.place.value?.version !== version) reader.open(version);
    toReader(tablet);
  });
}

export function backToBallot({ reader, ballotReading }: Tablet): void {
  const from = ballotReading.peek()?.from;
  // First, so that the guard against stray touches still sees the reader open.
  ballotReading.value = undefined;
  if (from === undefined) reader.close();
  else if (from.version !== reader.place.peek()?.version) reader.show(from.version, from.page, from.y);
}

/** Nobody misses a vote by reading: the ballot returns when the reader closes, and for the last seconds. */
export function watchBallotReading(tablet: Tablet): void {
  const { live, ballotReading } = tablet;
  const { vote, own } = live.parts;
  const left = computed(
    () => ballotReading.value !== undefined && !(isReading(tablet) && covers(vote.value, own.value)),
  );
  const late = computed(() => vote.value !== undefined && hurry(live.ballot.value, vote.value, live.now.value));
  for (const reason of [left, late])
    reason.subscribe((is) => {
      if (is) ballotReading.value = undefined;
    });
}
