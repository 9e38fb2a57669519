/** What documents change on the desk edge. Its gold key goes to a vote, then the floor, a call, a presenter. */

import { signal } from "@preact/signals";
import type { ComponentChildren, JSX } from "preact";
import { text } from "../../../hub/client/catalogue.ts";
import { say } from "../../../hub/client/documents/words.ts";
import { moment } from "../../../hub/client/format.ts";
import { shortened } from "../../../hub/client/matter.ts";
import { type Ballot, ballotKind } from "../../../hub/client/parts/ballot.ts";
import { GoldKey } from "../../../hub/client/parts/GoldKey.tsx";
import { Key } from "../../../hub/client/parts/Key.tsx";
import { ballotAlarm, ballotSentence } from "../../../hub/client/parts/MyBallotLine.tsx";
import type { VotePart } from "../../../hub/client/protocol.ts";
import { linkShown } from "../../../hub/client/told.ts";
import { verdictLine } from "../../../hub/client/verdict.ts";
import { myMicrophone } from "../own-microphone.ts";
import { back } from "../Panel.tsx";
import type { KeyName, Standing } from "../standing.ts";
import type { Tablet } from "../tablet.ts";
import { ballotFace, concernsMe, isOvertaken } from "../voting-face.ts";
import { type TabletKey, joined, say as tabletSay } from "../words.ts";
import { dotted, itemName } from "./naming.ts";
import { hidesSitting, isReading, openedUnder } from "./showing.ts";

/** My standing, and what stands in place of its words and its gold key, or beside its keys. */
export interface WithDocuments {
  readonly told: Standing;
  readonly small?: ComponentChildren;
  readonly bold?: string | undefined;
  /** The classes of an edge that tells a verdict. */
  readonly look?: string | undefined;
  readonly keys?: ComponentChildren;
  readonly gold?: ComponentChildren;
}

const DUE: ReadonlySet<KeyName | undefined> = new Set(["check_in", "ready"]);
/** Under a document these keys leave the edge to the toolbar, and stand behind ⋯. */
export const IN_MENU: ReadonlySet<KeyName> = new Set(["write", "write_on", "questions", "debate"]);
const IDLE: ReadonlySet<TabletKey> = new Set(["tablet.not_asked", "tablet.not_asked_invitee", "tablet.not_registered", "tablet.onlooker", "tablet.recorded", "tablet.no_sitting", "tablet.sitting_closed", "tablet.check_in_on"]);
/** In letters. */
const LONGEST_QUESTION = 70;
/** The speech for which "Bắt đầu phát biểu" was pressed. */
const begun = signal<string | undefined>(undefined);

/** `taken`: a screen afar has a turn or a gold key of its own. `ended`: the vote that has just closed. */
export function withDocuments(tablet: Tablet, told: Standing, taken: boolean, ended?: VotePart): WithDocuments {
  const hidden = hidesSitting(tablet);
  const speaking = tablet.live.parts.own.value?.speaking === true;
  if (speaking) return taken || myMicrophone(tablet.live) !== "open" ? { told } : myTurn(tablet, told);
  const free = !taken && !DUE.has(told.gold) && (isReading(tablet) || !(hidden || tablet.reader.busy.value));
  const offered = free ? tablet.reader.plugins.value.map((plugin) => plugin.edge?.()).find(Boolean) : undefined;
  if (!hidden) return { ...offered, told: offered?.gold ? calm(told) : told };
  const after = free && ended ? afterVote(tablet, ended) : undefined;
  const kept = { ...told, keys: told.keys.filter((key) => !IN_MENU.has(key)) };
  const next = nextItem(tablet);
  const lost = lostLine(tablet);
  const news = lost ?? after?.small ?? offered?.small;
  const quiet = free && news === undefined && !after?.bold && next === undefined && isIdle(kept);
  const small = quiet ? <span class="rd-quiet" /> : news ?? (told.place === undefined && next === undefined ? joined(told.small) : itemName(tablet.reader, tablet.live.parts.agenda.value?.under_way) ?? "");
  const follow = (): void => { tablet.reader.close(); back(tablet); };
  const keys = next !== undefined && <Key look="tall" class="half" icon="page" onPress={follow}><span>{say("reader.item_documents", { number: next })}</span></Key>;
  return { ...offered, small, bold: after?.bold, look: lost === undefined ? after?.look : undefined, told: offered?.gold ? calm(kept) : kept, keys };
}

/** Whether my standing says no more than its one key does. */
function isIdle({ bold: [phrase], gold, keys }: Standing): boolean {
  return IDLE.has(phrase) && keys.length + (gold ? 1 : 0) <= 1;
}

/** The gold key becomes an ordinary one. */
function calm({ gold, ...told }: Standing): Standing {
  return gold ? { ...told, keys: [...told.keys, gold] } : told;
}

function lostLine({ live, quarter }: Tablet): string | undefined {
  const link = linkShown(live.link.value, quarter.value);
  return link.kind === "lost" ? dotted(text("words.lost_since", { time: moment(link.since) }), say("reader.reads_on")) : undefined;
}

export const inDoubt = (ballot: Ballot): boolean => ballotAlarm(ballot) !== undefined || ballotKind(ballot) === "sending";

/** My ballot and the result, until somebody speaks or turns a page for the hall. */
function afterVote({ live }: Tablet, vote: VotePart): Pick<WithDocuments, "small" | "bold" | "look"> | undefined {
  const { agenda, floor, own, presentation } = live.parts;
  const settled = vote.annulled_at ?? vote.declared_at ?? Infinity;
  if (isOvertaken(vote, floor.value?.speech) || (presentation.value?.shown_at ?? 0) > settled) return undefined;
  const verdict = verdictLine(agenda.value, vote);
  const question = verdict && shortened(vote.title, LONGEST_QUESTION);
  const mine = own.value && concernsMe(vote, own.value);
  return {
    small: mine ? ballotSentence(ballotFace(live.ballot.value, vote)) : question,
    bold: verdict,
    look: verdict && `rd-verdict ${mine ? "rd-mine" : "rd-question"}`,
  };
}

/** The reader covers the page that tells how a vote ended. */
export function Outcome({ tablet, vote }: { tablet: Tablet; vote: VotePart }): JSX.Element | null {
  const verdict = verdictLine(tablet.live.parts.agenda.value, vote);
  return isReading(tablet) && verdict ? <p class="rd-outcome" role="status">{verdict}</p> : null;
}

/** Returns the number of an item with documents that has begun while another item's document was open. */
function nextItem(tablet: Tablet): number | undefined {
  const { reader } = tablet;
  const open = reader.version.value;
  const underWay = tablet.live.parts.agenda.value?.under_way;
  if (!isReading(tablet) || open === undefined || reader.searching.value || reader.act.value) return undefined;
  const moved = underWay !== open.document.item && underWay !== openedUnder.value && reader.shelf.value?.documents.some(({ item }) => item === underWay);
  return moved ? reader.items.value.find(({ id }) => id === underWay)?.number : undefined;
}

/** The clock runs from the chair's call; beginning only brings my speech up, if I have one. */
function myTurn(tablet: Tablet, told: Standing): WithDocuments {
  const speech = tablet.live.parts.floor.value?.speech?.id ?? "";
  const written = tablet.notes.speech.text.value.trim() !== "";
  const toSpeech = (): void => { if (written) tablet.view.value = { is: "speech" }; };
  // Under a document the header tells of the microphone, and the edge of a lost link.
  const small = hidesSitting(tablet) ? lostLine(tablet) ?? "" : undefined;
  if (begun.value !== speech) {
    const begin = (): void => { begun.value = speech; toSpeech(); };
    return { told, small, gold: <GoldKey mode="now" act={`begin:${speech}`} icon="microphone" label={say("reader.begin")} onAct={begin} /> };
  }
  const finish = (): void => void tablet.act(`YieldFloor:${speech}`, { do: "YieldFloor", speech });
  const fresh = tablet.fresh.value;
  return {
    told, small, bold: tabletSay("tablet.speaking_now"),
    keys: written && (isReading(tablet) || tablet.view.value.is === "now") && <Key look="tall" class="half" onPress={toSpeech}>{say("reader.speech")}</Key>,
    gold: <GoldKey mode={fresh ? "allowed" : "locked"} act={`finish:${speech}`} reason={tabletSay(fresh ? "tablet.afar.why_finish" : "tablet.needs_link_short")} label={tabletSay("tablet.afar.gold_finish")} onAct={finish} />,
  };
}
