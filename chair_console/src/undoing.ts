/** What the desk can take back, in words. */

import type { UndoShape } from "../../hub/client/protocol.ts";
import { type Facts, nameOf, numberOf } from "./facts.ts";
import type { Phrase } from "./words.ts";

const WORDS: Readonly<Record<string, Phrase>> = {
  SpeechEnded: ["desk.undo.speech_ended"], RequestMoved: ["desk.undo.request_moved"],
  RequestSkipped: ["desk.undo.request_skipped"], SpeechExtended: ["desk.undo.speech_extended"],
  SpeechPostponed: ["desk.cure.later"], SceneShown: ["desk.undo.scene_shown"], ItemMoved: ["desk.undo.item_moved"],
  ItemFinished: ["desk.finish_item"], VotePrepared: ["desk.prepare_vote"], SittingSuspended: ["desk.suspend"],
};

export function undoWords(f: Facts, undo: UndoShape): Phrase {
  const speech = f.floor?.speech;
  if (undo.act === "FloorGiven" && speech) return ["desk.undo.floor_given", { name: nameOf(f, speech.person) }];
  if (undo.act === "ItemStarted") return ["desk.undo.item_started", { number: numberOf(f.agenda, f.agenda?.under_way) ?? "" }];
  return WORDS[undo.act] ?? ["desk.undo.other"];
}
