/** The ways on from a verifiable vote that is stuck: seal again, vote again, or use paper. */

import { forRecord } from "../../../hub/client/catalogue.ts";
import type { Command, VotePart } from "../../../hub/client/protocol.ts";
import { boxOf, objectionWords, waitWords } from "../../../hub/client/scenes/box-facts.ts";
import { type Doing, asks } from "../asking.ts";
import { SIZE, board } from "../committee.ts";
import { type Facts, isHere } from "../facts.ts";
import { type Phrase, reasonText, say } from "../words.ts";
import { unissuedDecide } from "./decisive.ts";

export interface BoxWay { readonly label: Phrase; readonly does: Doing }

const REASON_LETTERS = 300;

export function membersHere(f: Facts): readonly string[] {
  return (f.desk?.committee?.members ?? []).filter((person) => isHere(f, person));
}

export function maySeal(f: Facts): boolean {
  return f.box?.obstacle !== "box_off" && membersHere(f).length >= SIZE.least;
}

/** Where somebody can be spared, the chair is asked who takes part. */
export function sealAgain(f: Facts): BoxWay {
  const label: Phrase = ["desk.box.seal_again"];
  const command: Command = { do: "BeginSealing" };
  if (membersHere(f).length > SIZE.least) return { label, does: { open: { is: "seal" } } };
  if (f.box?.sealing?.stage === "broken") return { label, does: { command } };
  return { label, does: asks({ title: label, consequence: ["desk.box.seal_again_then"], danger: label, run: () => command }) };
}

/** The record gets the cause that the desk knows, so that the chair need not type. */
function causeOf(f: Facts, vote: VotePart): readonly string[] {
  const box = boxOf(f.box, vote);
  if (box) return [...(box.wait ? [waitWords(box)] : []), ...objectionWords(box, f.people)];
  return f.box?.obstacle ? reasonText(f.box.obstacle).split(".", 1) : [];
}

function annulFor(f: Facts, vote: VotePart, label: Phrase, consequence: Phrase, after: readonly Command[]): BoxWay {
  const run = (typed: string): Command => ({ do: "AnnulVote", vote: vote.id, reason: typed || forRecord(() => [say(...label), ...causeOf(f, vote)].join(". ")).slice(0, REASON_LETTERS) });
  return { label, does: asks({ title: label, consequence, reason: "wanted", danger: label, run, after }) };
}

export function onPaper(f: Facts, vote: VotePart): BoxWay {
  const label: Phrase = ["desk.box.paper"];
  const command: Command = { do: "RepeatVote", vote: vote.id, on_paper: true };
  return vote.stage === "annulled" ? { label, does: { command } } : annulFor(f, vote, label, ["desk.box.paper_then"], [command]);
}

/** Keys that did not open this box would not open the next: the hub cannot see a flat battery. */
export function voteAgain(f: Facts, vote: VotePart): BoxWay {
  const wait = boxOf(f.box, vote)?.wait;
  const repeat: Command = { do: "RepeatVote", vote: vote.id };
  return wait !== undefined && wait !== "few_ballots" && maySeal(f)
    ? annulFor(f, vote, ["desk.box.repeat"], ["desk.box.repeat_sealing_then"], [repeat, { do: "BeginSealing" }])
    : annulFor(f, vote, ["desk.box.repeat"], ["desk.box.repeat_then"], [repeat]);
}

function beforeOpening(f: Facts, vote: VotePart): readonly BoxWay[] {
  const obstacle = f.box?.obstacle;
  if (obstacle === "box_off" || obstacle === "box_needs_committee") return [];
  const another: BoxWay = { label: ["desk.box.other_committee"], does: board(vote.item) };
  return [maySeal(f) && obstacle !== "box_not_sealed" ? sealAgain(f) : another];
}

/** Once the desk has seen the figures of an undisputed box, it is offered no second try. */
export function boxWays(f: Facts, vote: VotePart): readonly BoxWay[] {
  if (vote.stage === "prepared") return [...beforeOpening(f, vote), onPaper(f, vote)];
  const disputed = objectionWords(boxOf(f.box, vote), f.people).length > 0 || unissuedDecide(vote);
  const stuck = disputed || vote.stage === "counting" || (vote.stage === "open" && vote.unissued !== undefined);
  return stuck ? [voteAgain(f, vote), onPaper(f, vote)] : [];
}
