/** The desk edge: my own standing in one sentence, and the keys for what is due. */

import type { JSX } from "preact";
import { text } from "../../hub/client/catalogue.ts";
import { checkInDay } from "../../hub/client/check-in.ts";
import { DeskEdge } from "../../hub/client/parts/DeskEdge.tsx";
import { GoldKey } from "../../hub/client/parts/GoldKey.tsx";
import type { IconName } from "../../hub/client/parts/Icon.tsx";
import { Key } from "../../hub/client/parts/Key.tsx";
import { Menu, type MenuAct } from "../../hub/client/parts/Menu.tsx";
import { ballotAlarm, MyBallotLine } from "../../hub/client/parts/MyBallotLine.tsx";
import { restsFor } from "../../hub/client/link.ts";
import type { Command, VotePart } from "../../hub/client/protocol.ts";
import { explain } from "../../hub/client/why.ts";
import { beginWriting } from "./acts.ts";
import { boxLine } from "./box/line.tsx";
import { Outcome, inDoubt, withDocuments } from "./documents/edge.tsx";
import { hidesSitting, isReading } from "./documents/showing.ts";
import { MyTime } from "./Microphone.tsx";
import { mineNow } from "./my-questions.ts";
import { sittingAtHand } from "./page.ts";
import { back } from "./Panel.tsx";
import { registerQuestion } from "./registering.ts";
import { type KeyName, type Seen, type Standing, standing } from "./standing.ts";
import type { Tablet } from "./tablet.ts";
import { ballotFace, concernsMe, isSettled, showsResult } from "./voting-face.ts";
import { type TabletKey, joined, said, say } from "./words.ts";

const WORDS: Readonly<Record<KeyName, TabletKey>> = {
  check_in: "tablet.check_in", ready: "tablet.ready", discussion: "tablet.ask", question: "tablet.register_question", ask_again: "tablet.ask_again", questions: "tablet.questions", debate: "tablet.ask_debate",
  explanation: "tablet.ask_explanation", withdraw: "tablet.withdraw", write: "tablet.write", write_on: "tablet.write_on",
  microphone_close: "tablet.microphone_close_key", microphone_stop: "tablet.microphone_stop_key",
  microphone_open: "tablet.microphone_open_key",
};
const ICONS: Readonly<Partial<Record<KeyName, IconName>>> = {
  check_in: "done", ready: "vote", discussion: "hand", question: "hand", ask_again: "debate", questions: "page", debate: "debate", explanation: "hand", write: "page",
  write_on: "page", microphone_close: "mute", microphone_open: "microphone",
};

/** What I am told of, as the parts have it just now. */
export function seenBy(tablet: Tablet): Seen | undefined {
  const { session, own, attendance, floor, vote, agenda, questioning } = tablet.live.parts;
  if (session.value === undefined || own.value === undefined) return undefined;
  const sitting = sittingAtHand(session.value, attendance.value?.sitting);
  return {
    own: own.value,
    sitting,
    checkInDay: checkInDay(session.value, sitting, tablet.quarter.value),
    attendance: attendance.value,
    floor: floor.value,
    vote: vote.value,
    questioning: questioning.value,
    draft: (tablet.drafts.draft.value?.text ?? "") !== "",
    underWay: agenda.value?.under_way !== undefined,
    sessionClosed: session.value.stage === "closed",
    now: tablet.quarter.value,
  };
}

function commandOf(name: KeyName, seen: Seen): { act: string; command: Command } | undefined {
  const { own, vote } = seen;
  switch (name) {
    case "check_in":
      return seen.sitting && { act: `check_in:${seen.sitting.id}`, command: { do: "CheckIn", sitting: seen.sitting.id } };
    case "ready":
      return vote && { act: `ready:${vote.id}`, command: { do: "ReadyToVote", vote: vote.id } };
    case "discussion":
    case "debate":
    case "explanation":
      return { act: `ask:${name}`, command: { do: "AskToSpeak", kind: name } };
    case "ask_again": {
      const mine = mineNow(own, seen.questioning);
      return mine && { act: `ask_again:${mine.id}`, command: { do: "AskAgain", question: mine.id } };
    }
    case "withdraw":
      return own.request && { act: `withdraw:${own.request.id}`, command: { do: "WithdrawRequest", request: own.request.id } };
    case "microphone_open":
      return { act: "microphone", command: { do: "OpenMicrophone" } };
    case "microphone_close":
    case "microphone_stop":
      return { act: "microphone", command: { do: "CloseMicrophone" } };
    default:
      return undefined;
  }
}

function press(tablet: Tablet, name: KeyName, seen: Seen): void {
  if (name === "questions") {
    tablet.view.value = { is: "questions" };
    return;
  }
  if (name === "write" || name === "write_on") return beginWriting(tablet);
  if (name === "question") return void registerQuestion(tablet, "ask:question");
  const found = commandOf(name, seen);
  if (found) void tablet.act(found.act, found.command);
}

/** Keys for which an edge has no room, as entries of a menu. */
export function standingActs(tablet: Tablet, names: readonly KeyName[]): readonly MenuAct[] {
  const seen = seenBy(tablet);
  return seen ? names.map((name) => ({ id: `key_${name}`, label: say(WORDS[name]), icon: ICONS[name] ?? "undo", onAct: () => press(tablet, name, seen) })) : [];
}

/** What a screen afar says and offers in place of my standing; what is `pressing` goes before my ballot. */
interface Instead { told: Standing; key: JSX.Element; gold: JSX.Element | undefined; pressing: boolean }

export function Edge({ tablet, instead }: { tablet: Tablet; instead?: Instead }): JSX.Element | null {
  const seen = seenBy(tablet);
  if (seen === undefined) return null;
  const { vote, own, agenda } = tablet.live.parts;
  const shown = (tablet.view.value.is === "now" || isReading(tablet)) && showsResult(vote.value, agenda.value, tablet.putAway.value);
  const result = shown ? vote.value : undefined;
  // A reader has its keys back at once, unless the ballot may not count.
  const readsOn = result && isReading(tablet) && !inDoubt(ballotFace(tablet.live.ballot.value, result));
  if (result && own.value && !readsOn && !own.value.speaking && !instead?.pressing && concernsMe(result, own.value)) return <BallotEdge tablet={tablet} vote={result} />;
  return <StandingEdge tablet={tablet} seen={seen} told={instead?.told ?? standing(seen)} result={result} instead={instead} />;
}

/** A result that is read gives the page back. That is due unless something else is. */
function PutAway({ tablet, vote, due }: { tablet: Tablet; vote: VotePart; due: boolean }): JSX.Element {
  const label = isReading(tablet) ? "tablet.notice_mark" : tablet.joining.inside.value ? "tablet.afar.put_away" : "tablet.put_away";
  return <Key look="tall" class={due ? "gold" : ""} onPress={() => { tablet.putAway.value = vote.id; }}>{say(label)}</Key>;
}

/** After the close: what became of my ballot, until the meeting goes on. */
function BallotEdge({ tablet, vote }: { tablet: Tablet; vote: VotePart }): JSX.Element {
  const ballot = ballotFace(tablet.live.ballot.value, vote);
  const state = boxLine(tablet) ?? <MyBallotLine ballot={ballot} />;
  return <DeskEdge stateFirst state={state} alarm={ballotAlarm(ballot)} acts={<><Outcome tablet={tablet} vote={vote} />{isSettled(vote) && <PutAway tablet={tablet} vote={vote} due={!isReading(tablet)} />}</>} />;
}

interface StandingProps { tablet: Tablet; seen: Seen; told: Standing; result: VotePart | undefined; instead: Instead | undefined }

/** The row has room for so many keys, the gold one included. */
const MOST_KEYS = 3;

function StandingEdge({ tablet, seen, told: mine, result, instead }: StandingProps): JSX.Element {
  const { told, ...documents } = withDocuments(tablet, mine, instead?.pressing === true || instead?.gold !== undefined, result);
  const off = tablet.fresh.value ? undefined : say("tablet.needs_link_short");
  const why = tablet.answerWhy.value;
  const gold = documents.gold ?? (told.gold ? <Gold tablet={tablet} name={told.gold} seen={seen} off={off} /> : instead?.gold);
  const read = result !== undefined && isSettled(result) && !isReading(tablet) && <PutAway tablet={tablet} vote={result} due={!gold} />;
  const elsewhere = !instead && seen.own.speaking && tablet.view.value.is !== "now" && !hidesSitting(tablet);
  const room = MOST_KEYS - [gold, read, elsewhere, why].filter(Boolean).length;
  const shown = told.keys.length > room ? Math.max(0, room - 1) : room;
  const rest = standingActs(tablet, told.keys.slice(shown));
  return (
    <DeskEdge
      stateFirst
      class={tablet.answer.value === undefined ? documents.look : undefined}
      lead={told.place === undefined ? <MyTime tablet={tablet} /> : <b class="disc big" aria-hidden="true">{told.place}</b>}
      small={tablet.answer.value ?? documents.small ?? joined(told.small)}
      bold={documents.bold ?? said(told.bold)}
      acts={
        <>
          {rest.length > 0 && <Menu acts={rest} label={say("tablet.more_keys")} look="bare" />}
          {documents.keys}
          {told.keys.slice(0, shown).map((name) => <StandingKey key={name} tablet={tablet} name={name} seen={seen} off={off} />)}
          {instead?.key}
          {elsewhere && <Key look="tall" onPress={() => back(tablet)}>{say("tablet.to_floor")}</Key>}
          {why && <Key look="tall" onPress={() => tablet.tellWhy(why)}>{text("words.why")}</Key>}
          {read}
        </>
      }
      gold={gold}
    />
  );
}

interface KeyProps { tablet: Tablet; name: KeyName; seen: Seen; off: string | undefined }

function StandingKey({ tablet, name, seen, off }: KeyProps): JSX.Element {
  const icon = ICONS[name];
  const needsLink = !name.startsWith("write") && name !== "questions";
  const why = (): void => tablet.tellWhy(explain({ reason: restsFor(tablet.live.link.value) }, undefined));
  return (
    <Key class="half" look="tall" {...(icon && { icon })} off={needsLink ? off : undefined} onWhy={why} onPress={() => press(tablet, name, seen)}>
      {name === "write" ? <WriteLabel /> : <span>{say(WORDS[name])}</span>}
    </Key>
  );
}

/** Where room is short, the eye gets the label's first words. */
function WriteLabel(): JSX.Element {
  const short = say("tablet.write_short");
  return <span>{short}<span class="if-wide">{say("tablet.write").slice(short.length)}</span></span>;
}

function Gold({ tablet, name, seen, off }: KeyProps): JSX.Element {
  const act = commandOf(name, seen)?.act ?? name;
  return (
    <GoldKey
      mode={off === undefined ? "now" : "locked"}
      act={act}
      {...(ICONS[name] ? { icon: ICONS[name] } : {})}
      {...(off === undefined ? {} : { reason: off })}
      label={name === "ready" ? text("words.ready_to_vote") : say(WORDS[name])}
      onAct={() => press(tablet, name, seen)}
      onWhy={() => tablet.tellWhy(explain({ reason: restsFor(tablet.live.link.value) }, undefined))}
    />
  );
}
