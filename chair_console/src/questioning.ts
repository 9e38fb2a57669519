/** Questioning at the desk: the round, who may be called into it, what can be done with each question, what comes next. */

import type { IconName } from "../../hub/client/parts/Icon.tsx";
import type { QuestionShape } from "../../hub/client/protocol.ts";
import { day, heard, nextToAnswer, roundOf } from "../../hub/client/questioning.ts";
import { type NextAct, DUE } from "./act.ts";
import { type Doing, mayDo } from "./asking.ts";
import { type Facts, isAway, nameOf, nextToSpeak, queueOf } from "./facts.ts";
import type { RowAct } from "./queue.ts";
import { unanswered } from "./unanswered.ts";
import type { Phrase, Words } from "./words.ts";

/** The item under way questions somebody. */
export function isQuestioning(f: Facts): boolean {
  return f.questioning?.respondent !== undefined;
}

/** Who waits to question the one who answers just now, in the order of calling; those in the round left out. */
export function registered(f: Facts): readonly QuestionShape[] {
  const part = f.questioning;
  const inRound = new Set(roundOf(part).map(({ id }) => id));
  const waiting = queueOf(f).filter(({ kind }) => kind === "question").flatMap(({ question }) => part?.questions[question ?? ""] ?? []);
  return waiting.filter(({ id }) => !inRound.has(id));
}

/** Of those who wait, the ones a round can be made of: all ask one person, whoever answers just now first. */
export function candidates(f: Facts): readonly QuestionShape[] {
  const waiting = registered(f).filter(({ person }) => !isAway(f, person));
  const respondent = f.questioning?.respondent;
  const to = waiting.some((one) => one.to === respondent) ? respondent : waiting[0]?.to;
  return waiting.filter((one) => one.to === to);
}

/** The round as the order of registration makes it. */
export function usualRound(f: Facts): readonly string[] {
  return candidates(f).slice(0, f.questioning?.most ?? 0).map(({ id }) => id);
}

export function stageWords(question: QuestionShape): Phrase {
  const due = question.due === undefined ? "" : day(question.due);
  return [`words.question_stage.${question.stage}`, { due }];
}

/** What can be done with a question of the round or of the list, as far as this desk may. */
export function questionActs(f: Facts, question: QuestionShape): readonly RowAct[] {
  const act = (id: string, label: Phrase, icon: IconName, does: Doing): RowAct => ({ id, label, icon, does });
  const { stage } = question;
  const answerable = stage === "asked" || stage === "asking" || stage === "answered" || stage === "follow_up" || stage === "answering";
  const acts: RowAct[] = [];
  if ((stage === "registered" || stage === "skipped") && question.request !== undefined) {
    acts.push(act("invite", ["desk.invite_now"], "call", { command: { do: "GiveFloor", request: question.request } }));
  }
  if (answerable && stage !== "answering") {
    acts.push(act("answer", ["desk.call_answer"], "call", { command: { do: "GiveAnswer", question: question.id } }));
  }
  if (answerable) acts.push(act("other", ["desk.invite_other_answer"], "people", { open: { is: "answerer", question: question.id } }));
  if (answerable && stage !== "asking") {
    acts.push(act("defer", ["desk.answer_in_writing"], "page", { open: { is: "defer", question: question.id } }));
  }
  const part = f.questioning;
  const round = part?.round;
  if (round && !round.finished && round.questions.includes(question.id) && (stage === "registered" || stage === "skipped")) {
    const questions = round.questions.filter((id) => id !== question.id);
    acts.push(act("leave", ["desk.leave_round"], "skip", { command: { do: "ChangeRound", round: round.id, questions } }));
  }
  return acts.filter(({ does }) => mayDo(f, does));
}

// The gold key.

/** What comes next: the rest of the round asks, then is answered, then whoever waits at the head, then another round. */
export function questioningAct(f: Facts): NextAct | undefined {
  const part = f.questioning;
  const speech = f.floor?.speech;
  const asking = speech && speech.kind !== "answer" ? heard(part, speech) : undefined;
  const askers = roundOf(part).filter(({ stage, person }) => stage === "registered" && !isAway(f, person));
  // Whoever has postponed their question asks last in the round.
  const asker = askers.find(({ request }) => f.floor?.queue[request ?? ""]?.time_left === undefined) ?? askers[0];
  if (nextToSpeak(f)?.kind === "point_of_order") return urgent(f);
  // Somebody may have asked outside a round, or asked again after theirs.
  const open = nextToAnswer(part, asking) ?? unanswered(f).find(({ stage }) => stage !== "follow_up");
  return calling(f, asker) ?? answering(f, open) ?? urgent(f) ?? anotherRound(f);
}

const thanks = (f: Facts, silent: Phrase, speaking: Phrase): Phrase => (f.floor?.speech ? speaking : silent);
const finished = (f: Facts, quiet: Words): Words => (f.floor?.speech === undefined ? quiet : [f.floor.speech.kind === "answer" ? "desk.when_answered" : "words.when_finished"]);

function calling(f: Facts, question: QuestionShape | undefined): NextAct | undefined {
  if (question?.request === undefined) return undefined;
  return {
    mode: "now", act: `ask:${question.request}`, number: roundOf(f.questioning).indexOf(question) + 1,
    label: nameOf(f, question.person), reason: thanks(f, ["desk.call_to_ask"], ["desk.thank_call_to_ask"]),
    small: DUE, bold: finished(f, ["desk.round_of", { number: f.questioning?.round?.number ?? 1 }]),
    does: { command: { do: "GiveFloor", request: question.request } },
  };
}

function answering(f: Facts, question: QuestionShape | undefined): NextAct | undefined {
  if (question === undefined) return undefined;
  const asker = nameOf(f, question.person);
  if (isAway(f, question.to)) return f.floor?.speech ? undefined : inWriting(f, question);
  // Invitees often sit in the hall without having checked in: the chair looks before the clock runs.
  const unseen = f.attendance?.people[question.to] === undefined && f.floor?.speech?.person !== question.to;
  return {
    mode: unseen ? "allowed" : "now", act: `answer:${question.id}`, icon: "call", label: nameOf(f, question.to),
    reason: thanks(f, ["desk.call_to_answer"], ["desk.thank_call_to_answer"]),
    small: DUE, bold: unseen ? ["desk.respondent_unseen"] : ["desk.answers_whom", { name: asker }],
    does: { command: { do: "GiveAnswer", question: question.id } },
  };
}

function inWriting(f: Facts, question: QuestionShape): NextAct {
  const away = isAway(f, question.to) ? question.to : question.person;
  return {
    mode: "allowed", act: `defer:${question.id}`, icon: "page", label: ["desk.answer_in_writing"],
    reason: ["desk.answers_whom", { name: nameOf(f, question.person) }], small: DUE, bold: ["desk.not_there", { name: nameOf(f, away) }],
    does: { command: { do: "DeferAnswer", question: question.id, why: "absent" } },
  };
}

/** Whoever asks again, debates or raises a point of order comes before the next round. */
function urgent(f: Facts): NextAct | undefined {
  const first = nextToSpeak(f);
  if (first === undefined || first.kind === "question") return undefined;
  return {
    mode: "now", act: `floor:${first.id}`, number: 1, label: nameOf(f, first.person),
    reason: thanks(f, ["desk.invite_next"], ["words.thank_next"]), small: DUE,
    bold: finished(f, [`desk.kind.${first.kind === "discussion" ? "question" : first.kind}`]),
    does: { command: { do: "GiveFloor", request: first.id } },
  };
}

function anotherRound(f: Facts): NextAct | undefined {
  const questions = usualRound(f);
  if (f.floor?.speech) return undefined;
  // Whoever wanted to ask again and is there was called before; the round can't end on an open question.
  const left = roundOf(f.questioning).find(({ stage }) => stage === "follow_up");
  if (left) return inWriting(f, left);
  const round = f.questioning?.round;
  if (questions.length > 0) {
    const absent = candidates(f).find(({ to }) => isAway(f, to));
    return {
      mode: "now", act: `round:${questions.join(",")}`, icon: "people", label: ["desk.call_round", { number: (round?.number ?? 0) + 1, count: questions.length }],
      reason: ["desk.by_registration"], small: DUE, bold: absent ? ["desk.not_there", { name: nameOf(f, absent.to) }] : ["desk.registered_count", { count: registered(f).length }],
      does: { command: { do: "CallRound", questions } },
    };
  }
  return round && !round.finished
    ? { mode: "now", act: `finish:${round.id}`, icon: "done", label: ["desk.finish_round"], small: DUE, bold: ["desk.round_answered"], does: { command: { do: "FinishRound", round: round.id } } }
    : undefined;
}
