/** "Việc khác": all that this desk may do, in five groups, and the closing apart. What can't be done now keeps its place and says why. */

import { find, fold } from "../../hub/client/names.ts";
import type { IconName } from "../../hub/client/parts/Icon.tsx";
import type { CommandName } from "../../hub/client/protocol.ts";
import { type Doing, annul, annulWord, decidePrivacy, openPrivately } from "./asking.ts";
import { CHANGE_PERSON, inCouncilHall } from "./change-person.ts";
import type { Errand, Panel } from "./desk.ts";
import { board } from "./committee.ts";
import { type Facts, inGroup, nameOf, sittingOf } from "./facts.ts";
import { roomOf } from "./hearing.ts";
import { type Phase, isVoting } from "./phase.ts";
import { mayPrint } from "./printing.ts";
import { hasRemote } from "./room.ts";
import { mayPresent, voteRuns } from "./scenes.ts";
import { type Offer, breakSlot, endSlot, notSitting } from "./slots.ts";
import { endingItem } from "./unanswered.ts";
import { type Key, type Phrase, say, told } from "./words.ts";

export type Way = Doing | { readonly panel: Panel; readonly errand?: Errand } | { readonly wide: true };
type IdOf<K> = K extends `desk.also.${infer Id}` ? Id : never;
type Id = IdOf<Key>;
export type OtherAct = Offer<Way> & { readonly id: Id; readonly label: Phrase; readonly icon: IconName; readonly danger?: boolean };

export interface ActGroup {
  readonly title: Key;
  readonly acts: readonly OtherAct[];
}

/** False: not for this desk, in any phase. */
type Listed = readonly (OtherAct | false)[];

const act = (id: Id, label: Key, icon: IconName, offer: Offer<Way>): OtherAct => ({ ...offer, id, label: [label], icon });
const panel = (id: Id & Panel, label: Key, icon: IconName): OtherAct => act(id, label, icon, { does: { panel: id } });
const or = (does: Way | false | undefined, off: Key): Offer<Way> => (does ? { does } : { off: [off] });
/** A group discusses; only the hall decides. */
const decides = (f: Facts, command: CommandName): boolean => !inGroup(f) && f.may(command);

function breaking(f: Facts): OtherAct {
  const slot = breakSlot(f);
  const label = sittingOf(f)?.stage === "suspended" ? "desk.change_resumption" : "desk.suspend";
  return act("suspend", label, "cup", "off" in slot ? slot : { does: { open: { is: "suspend" } } });
}

function privacy(f: Facts): OtherAct {
  const sitting = sittingOf(f);
  if (sitting?.stage === "planned" && !sitting.closed) return act("privacy", "desk.open_closed", "lock", { does: openPrivately(sitting) });
  const sits = sitting?.stage === "open" || sitting?.stage === "suspended";
  const speaker = f.floor?.speech?.person;
  const isRemote = speaker !== undefined && f.session?.rooms[roomOf(f, speaker)]?.kind === "remote";
  const offer = sits ? or(f.vote?.stage !== "open" && decidePrivacy(sitting, isRemote ? nameOf(f, speaker) : undefined), "desk.off.voting") : { off: notSitting(f) };
  return act("privacy", sitting?.closed ? "desk.public" : "desk.private", "lock", offer);
}

function ofSitting(f: Facts): Listed {
  const item = f.agenda?.under_way;
  const room = f.groups?.rooms[f.room ?? ""];
  const discussed = room?.item === undefined ? room?.ended : undefined;
  return [
    decides(f, "ChangeResumption") && breaking(f),
    decides(f, "DecidePrivacy") && privacy(f),
    act("agenda", "desk.agenda", "agenda", { does: { wide: true } }),
    !inGroup(f) && panel("versions", "words.versions", "page"),
    f.may("FinishItem") && act("finish", "desk.finish_item", "done", or(item !== undefined && endingItem(f, { do: "FinishItem", item }), "desk.no_item_under_way")),
    inGroup(f) && f.may("SendSummary") && act("summary", "desk.group_write", "page", or(discussed !== undefined && { open: { is: "summary", item: discussed } }, "desk.off.discussing")),
    (f.groups?.order.length ?? 0) > 0 && panel("groups", "desk.groups", "people"),
    mayPrint(f) && panel("print", "desk.print", "print"),
  ];
}

/** A vote can be prepared while no other waits for its end. */
export function mayPrepare(f: Facts): boolean {
  const stage = f.vote?.stage;
  return f.session?.stage !== "closed" && (stage === undefined || stage === "declared" || stage === "annulled");
}

function preparing(f: Facts, does: Doing): Offer<Way> {
  if (f.session?.stage === "closed") return { off: notSitting(f) };
  return or(mayPrepare(f) && does, "desk.off.other_vote");
}

/** With no result on the desk, the chair chooses one from the list. */
function earlierResults(f: Facts): Way | false {
  return Object.values(f.votes?.votes ?? {}).some(({ stage }) => stage === "declared") && { panel: "votes" };
}

function annulling(f: Facts, phase: Phase): OtherAct {
  const { vote } = f;
  const stands = vote !== undefined && vote.stage !== "annulled" && (isVoting(phase) || vote.stage === "prepared");
  return { ...act("annul", stands ? annulWord(vote)[0] : "desk.annul_vote", "refuse", or(stands ? annul(vote) : earlierResults(f), "desk.off.no_vote")), danger: true };
}

function ofVotes(f: Facts, phase: Phase): Listed {
  const { vote } = f;
  const prepares = decides(f, "PrepareVote");
  const counted = vote?.count !== undefined;
  return [
    prepares && act("prepare", "desk.prepare_vote", "vote", preparing(f, { open: { is: "prepare" } })),
    !inGroup(f) && panel("series", "desk.series", "vote"),
    prepares && f.may("PrepareRating") && act("personnel", "desk.prepare_personnel", "lock", preparing(f, { open: { is: "personnel" } })),
    panel("elections", "desk.elections", "people"),
    prepares && f.may("ChooseCommittee") && act("committee", "desk.step.counting_board", "people", preparing(f, board(f.agenda?.under_way))),
    (prepares || decides(f, "EnterFigures")) && act("count", "desk.enter_count", "page", or(counted && f.may("EnterFigures") && { open: { is: "count" } }, counted ? "desk.off.secretary" : "desk.off.no_count")),
    f.box?.sealing !== undefined && !inGroup(f) && panel("keys", "desk.box.keys", "lock"),
    panel("votes", "desk.past_votes", "agenda"),
    decides(f, "RepeatVote") && act("repeat", "desk.repeat_vote", "undo", or(phase === "declared" && vote ? { command: { do: "RepeatVote", vote: vote.id } } : mayPrepare(f) && earlierResults(f), "desk.off.no_result")),
    decides(f, "AnnulVote") && annulling(f, phase),
  ];
}

function ofSpeaking(f: Facts): Listed {
  const speech = f.floor?.speech;
  const round = f.questioning?.round;
  return [
    panel("queue", "desk.queue", "hand"),
    f.may("GiveFloorTo") && act("explain", "desk.call_to_explain", "call", { does: { open: { is: "explain" } } }),
    f.may("EndSpeech") && act("end", "desk.end_speech", "done", or(speech && { command: { do: "EndSpeech", speech: speech.id } }, "desk.off.no_speech")),
    panel("speaking", "desk.speaking_times", "clock"),
    panel("promises", "desk.promises", "agenda"),
    decides(f, "FinishRound") && act("round", "desk.finish_round", "page", or(round && !round.finished && { command: { do: "FinishRound", round: round.id, rest_in_writing: true } }, "desk.off.no_round")),
  ];
}

function ofAttendance(f: Facts): Listed {
  const on = !f.session?.simulation;
  return [
    panel("people", "desk.attendance", "people"),
    panel("afar", "desk.afar", "door"),
    inCouncilHall(f) ? act("presiding", "desk.change_person", "people", { does: CHANGE_PERSON }) : panel("presiding", "desk.hand_over", "people"),
    decides(f, "AttendFromHome") && act("home", "desk.to_home", "home", { does: { panel: "people", errand: "home" } }),
    decides(f, "AttendFromHome") && act("mandate", "desk.end_mandate", "leave", or(f.may("EndMandate") && { panel: "people", errand: "mandate" }, "desk.off.secretary")),
    f.session?.demonstration === true && f.may("SwitchSimulation")
      && act("simulation", on ? "desk.simulate" : "desk.stop_simulating", "people", { does: { command: { do: "SwitchSimulation", on } } }),
  ];
}

export function presenting(f: Facts): Offer<Doing> {
  const sitting = sittingOf(f);
  if (sitting?.stage === "suspended") return { off: ["desk.off.in_break"] };
  if (sitting?.stage !== "open") return { off: notSitting(f) };
  if (sitting.closed) return { off: ["desk.off.private"] };
  return voteRuns(f) ? { off: ["desk.off.voting"] } : { does: { open: { is: "present" } } };
}

function ofHall(f: Facts): Listed {
  return [
    panel("microphones", "desk.microphones", "microphone"),
    f.may("ShowScene") && act("scene", "desk.hall", "screen", { does: { open: { is: "scene" } } }),
    mayPresent(f) && act("present", "desk.present_document", "page", presenting(f)),
    f.own?.roles.includes("technician") === true && panel("feed", "desk.feed", "microphone"),
    panel("devices", "desk.devices", "link"),
    panel("notices", "desk.notices", "bell"),
    panel("screen", "desk.this_screen", "screen"),
  ];
}

/** Without the hub one can still look around, and nothing else. */
function cutOff(one: OtherAct): OtherAct {
  const looks = "does" in one && ("wide" in one.does || ("panel" in one.does && one.does.errand === undefined));
  return looks ? one : act(one.id, one.label[0], one.icon, { off: ["desk.nothing_is_sent"] });
}

const PLENARY_ONLY: ReadonlySet<Id> = new Set(["versions", "groups", "print", "series", "personnel", "elections", "committee", "mandate", "promises", "round", "scene", "feed", "simulation"]);
const REMOTE_ONLY: ReadonlySet<Id> = new Set(["microphones", "afar"]);
const OF_QUESTIONING: ReadonlySet<Id> = new Set(["promises", "round"]);

function applies(f: Facts, { id }: OtherAct): boolean {
  if (OF_QUESTIONING.has(id) && f.session?.host?.purpose === "questioning") return true;
  return REMOTE_ONLY.has(id) ? hasRemote(f) : !(f.session?.host && PLENARY_ONLY.has(id));
}

export function otherActs(f: Facts, phase: Phase): readonly ActGroup[] {
  const group = (title: Key, listed: Listed): ActGroup => ({ title, acts: listed.flatMap((one) => (one && applies(f, one) ? [f.fresh ? one : cutOff(one)] : [])) });
  return [
    group("desk.acts_sitting", ofSitting(f)), group("desk.acts_speaking", ofSpeaking(f)), group("desk.acts_votes", ofVotes(f, phase)),
    group("desk.acts_attendance", ofAttendance(f)), group("desk.acts_hall", ofHall(f)),
  ];
}

/** Return the act that ends the sitting or the session, for a desk that may. It belongs to no group. */
export function closingAct(f: Facts): OtherAct | undefined {
  return decides(f, "CloseSitting") ? { ...endSlot(f), id: "close", icon: "leave", danger: true } : undefined;
}

/** Other words for an act: they stand under its name, and find it. */
export function alsoCalled({ id }: OtherAct): string {
  return say(`desk.also.${id}`);
}

const SOUGHT = ["agenda", "annul", "close", "people", "personnel", "prepare", "presiding", "print", "queue", "series", "suspend"] as const;

/** Words that find an act, and have no room under its name. */
function alsoSought({ id }: OtherAct): readonly string[] {
  return SOUGHT.filter((one) => one === id).flatMap((one) => say(`desk.sought.${one}`).split(", "));
}

/** What a few letters mean, without marks; exact names come first, and an act's own name before its other words. */
export function actsFound(acts: readonly OtherAct[], typed: string): readonly OtherAct[] {
  const asked = fold(typed.trim());
  if (asked === "") return [];
  const names = (one: OtherAct): string[] => [told(one.label), ...alsoCalled(one).split(", "), ...alsoSought(one)];
  const hits = acts.filter((one) => find([one], typed, () => names(one).join(" ")).length > 0);
  const rank = (one: OtherAct): number => {
    const label = fold(told(one.label));
    const inLabel = find([label], typed, String).length > 0;
    return [label === asked, names(one).map(fold).includes(asked), `${label} `.startsWith(`${asked} `), label.startsWith(asked), inLabel, true].indexOf(true);
  };
  return hits.sort((a, b) => rank(a) - rank(b));
}
