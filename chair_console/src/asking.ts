/** What is asked once before it is done: the question, what follows, and the reason that is recorded with it. */

import { forRecord } from "../../hub/client/catalogue.ts";
import { date, hour } from "../../hub/client/format.ts";
import type { Command, CommandName, DraftShape, ItemShape, PastVoteShape, PromiseShape, SeriesShape, SittingShape, VotePart } from "../../hub/client/protocol.ts";
import type { ElectionForm } from "./election-acts.ts";
import { type Facts, isAdopted, itemsLeft, nameOf, numberOf } from "./facts.ts";
import type { Question } from "./series.ts";
import { type Phrase, type Words, say } from "./words.ts";

/** A function gets the journal number under which the previous command was recorded. */
export type FollowUp = Command | ((recorded: number) => Command);

export interface Asking {
  readonly title: Words;
  readonly consequence: Words;
  readonly reason?: "wanted" | "required";
  /** The hub checks this command's reason last. So the desk sends it without one first, and asks only if nothing else is wrong. */
  readonly tryFirst?: boolean;
  readonly danger: Phrase;
  readonly run: (reason: string) => Command;
  /** Asked next, each once the one before it is recorded. */
  readonly after?: readonly FollowUp[];
}

/** A part of the desk that opens over the others: a question, or a form. */
export type Opened =
  | { readonly is: "ask"; readonly asking: Asking }
  | { readonly is: "prepare"; readonly from?: VotePart; readonly question?: Question }
  | { readonly is: "issues" | "amendment"; readonly item: ItemShape }
  | { readonly is: "summary" | "issueDecision"; readonly item: string }
  | { readonly is: "takeOut"; readonly series: SeriesShape; readonly part: DraftShape }
  | { readonly is: "item"; readonly before?: ItemShape; readonly change?: ItemShape }
  | { readonly is: "move"; readonly item: ItemShape; readonly before?: string; readonly sitting?: string }
  | { readonly is: "correct"; readonly person: string }
  | { readonly is: "answerer" | "defer"; readonly question: string }
  | { readonly is: "promise"; readonly answer: string; readonly saidAt: number; readonly before?: PromiseShape }
  | { readonly is: "closing"; readonly sitting: SittingShape }
  | { readonly is: "personnel"; readonly kind?: "confidence_rating" | "confidence_vote"; readonly persons?: string; readonly item?: string | undefined }
  | { readonly is: "relief"; readonly name?: string; readonly post?: string; readonly item?: string | undefined }
  | { readonly is: "committee"; readonly proposing?: { readonly item: string | undefined } }
  | ElectionForm
  | { readonly is: "printBallots"; readonly step: string }
  | { readonly is: "round" | "seal" }
  | { readonly is: "conclude" | "saveNote" | "saveHands" | "papers" | "changePerson" }
  | { readonly is: "scene" | "present" | "manual" | "suspend" | "count" | "persons" | "consent" | "explain" };

/** What a key does: asks the hub at once, or opens something first. `warned`: the key itself says what becomes public. */
export type Doing = { readonly command: Command; readonly warned?: true } | { readonly open: Opened } | { readonly remind: string; readonly switch?: true };

const FORMS: { readonly [Is in Opened["is"]]?: CommandName } = {
  prepare: "PrepareVote", persons: "PrepareVote", relief: "PrepareVote", election: "PlanElection", committee: "ChooseCommittee",
  summary: "SendSummary", explain: "GiveFloorTo", closing: "CloseSitting", seal: "BeginSealing",
  answerer: "GiveAnswer", defer: "DeferAnswer", round: "CallRound", promise: "CapturePromise", conclude: "WriteNote", issueDecision: "AdoptGroups",
};

/** Whether this desk may ask for it; a form that is not named above is asked about by its own key. */
export function mayDo(f: Facts, does: Doing): boolean {
  if ("remind" in does) return f.may("Admit");
  const name = "command" in does ? does.command.do : does.open.is === "ask" ? does.open.asking.run("").do : FORMS[does.open.is];
  return name === undefined || f.may(name);
}

export const asks = (asking: Asking): Doing => ({ open: { is: "ask", asking } });

export function closeSitting(sitting: SittingShape): Doing {
  return { open: { is: "closing", sitting } };
}

const FURTHER_MS = 3 * 3600 * 1000;

/** It begins now; the office can correct its hours. */
export function addSitting(f: Facts): Doing {
  const local = (ms: number): string => `${date(ms).split("/").reverse().join("-")}T${hour(ms)}`;
  const now = f.now / 1000;
  return asks({
    title: ["desk.ask_add_sitting"], consequence: ["desk.ask_add_sitting_then"], reason: "required", danger: ["desk.add_sitting"],
    run: (reason) => ({ do: "AddSitting", title: forRecord(() => say("desk.added_sitting")), starts: local(now), ends: local(now + FURTHER_MS), reason }),
  });
}

export function closeSession(f: Facts): Doing {
  const count = itemsLeft(f);
  return asks({
    title: ["desk.ask_close_session"],
    consequence: count > 0 ? ["desk.ask_close_session_left", { count }] : ["desk.ask_close_session_then"],
    danger: ["desk.close_session"],
    run: () => ({ do: "CloseSession" }),
  });
}

export function openPrivately(sitting: SittingShape): Doing {
  return asks({
    title: ["desk.ask_open_closed", { sitting: sitting.title }],
    consequence: ["desk.ask_private_then"],
    danger: ["desk.open_closed"],
    run: () => ({ do: "OpenSitting", sitting: sitting.id, closed: true }),
  });
}

/** `remoteSpeaker` names whoever has the floor from afar. */
export function decidePrivacy(sitting: SittingShape, remoteSpeaker?: string): Doing {
  const closed = !sitting.closed;
  const closing: Phrase = remoteSpeaker === undefined ? ["desk.ask_private_then"] : ["desk.ask_private_speaker", { name: remoteSpeaker }];
  return asks({
    title: [closed ? "desk.ask_private" : "desk.ask_public"],
    consequence: closed ? closing : ["desk.ask_public_then"],
    reason: "required",
    danger: [closed ? "desk.private" : "desk.public"],
    run: (reason) => ({ do: "DecidePrivacy", sitting: sitting.id, closed, reason }),
  });
}

/** What is put away has not begun, what is declared has a result. */
export function annulWord(vote: VotePart | PastVoteShape): Phrase {
  if (vote.stage === "prepared") return ["desk.put_away"];
  return [vote.stage === "declared" ? "desk.annul" : "desk.annul_vote"];
}

function afterAnnulling(vote: VotePart | PastVoteShape, closed: boolean): Words {
  if (vote.stage !== "declared") return ["desk.ask_annul_undeclared"];
  const figures = say(vote.form === "secret" || vote.form === "paper" ? "desk.ask_annul_secret" : "desk.ask_annul_then");
  const restores = vote.replaces !== undefined && !("status" in vote && vote.status === "replaced");
  return [`“${vote.title}”.`, figures, say(closed ? "desk.ask_annul_closed" : "desk.ask_annul_open"), ...(restores ? [say("desk.ask_annul_restores")] : [])].join(" ");
}

/** The reason is known: the chair only confirms it. */
export function annulHalted(vote: VotePart): Doing {
  return asks({
    title: ["desk.ask_annul"], consequence: ["desk.ask_annul_undeclared"], danger: ["desk.annul_vote"],
    run: () => ({ do: "AnnulVote", vote: vote.id, reason: forRecord(() => say("desk.halt_reason")) }),
  });
}

/** `closed`: the session is over, so no vote can follow. */
export function annul(vote: VotePart | PastVoteShape, closed = false): Doing {
  const prepared = vote.stage === "prepared";
  return asks({
    title: [prepared ? "desk.ask_put_away" : "desk.ask_annul"],
    consequence: prepared ? ["desk.ask_put_away_then"] : afterAnnulling(vote, closed),
    reason: prepared ? "wanted" : "required",
    tryFirst: vote.stage === "declared",
    danger: annulWord(vote),
    run: (reason) => ({ do: "AnnulVote", vote: vote.id, reason: reason || (vote.stage === "declared" ? "" : forRecord(() => say("desk.put_away"))) }),
  });
}

export function reject(f: Facts, request: string, person: string): Doing {
  return asks({
    title: ["desk.ask_reject", { name: nameOf(f, person) }],
    consequence: ["desk.ask_reject_then"],
    reason: "required",
    danger: ["desk.reject"],
    run: (reason) => ({ do: "RejectRequest", request, reason }),
  });
}

export function dropItem(f: Facts, item: ItemShape): Doing {
  return asks({
    title: ["desk.ask_drop", { number: numberOf(f.agenda, item.id) ?? "" }],
    consequence: ["desk.ask_drop_then", { title: item.title }],
    reason: isAdopted(f) ? "required" : "wanted",
    danger: ["desk.drop"],
    run: (reason) => ({ do: "DropItem", item: item.id, reason }),
  });
}

export function reopenItem(f: Facts, item: ItemShape): Doing {
  return asks({
    title: ["desk.ask_reopen", { number: numberOf(f.agenda, item.id) ?? "" }],
    consequence: ["desk.ask_reopen_then", { title: item.title }],
    reason: isAdopted(f) ? "required" : "wanted",
    danger: ["desk.reopen"],
    run: (reason) => ({ do: "ReopenItem", item: item.id, reason }),
  });
}

export function goOnWithOneCopy(): Doing {
  return asks({
    title: ["desk.ask_one_copy"],
    consequence: ["desk.ask_one_copy_then"],
    reason: "required",
    danger: ["desk.one_copy_go_on"],
    run: (reason) => ({ do: "GoOnWithOneCopy", reason }),
  });
}

export function takePresiding(): Doing {
  return asks({
    title: ["desk.ask_take"],
    consequence: ["desk.ask_take_then"],
    reason: "required",
    danger: ["desk.take"],
    run: (reason) => ({ do: "TakePresiding", reason }),
  });
}

export function withdrawPromise(promise: PromiseShape): Doing {
  return asks({
    title: ["desk.ask_withdraw_promise"],
    consequence: ["desk.ask_withdraw_promise_then", { text: promise.text }],
    reason: "required",
    danger: ["desk.withdraw_promise"],
    run: (reason) => ({ do: "WithdrawPromise", promise: promise.id, reason }),
  });
}

export function handOver(f: Facts, person: string): Doing {
  return asks({
    title: ["desk.ask_hand_over", { name: nameOf(f, person) }],
    consequence: ["desk.ask_hand_over_then"],
    danger: ["desk.hand_over"],
    run: () => ({ do: "HandOverPresiding", to: person }),
  });
}
