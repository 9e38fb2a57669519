/** The whole screen: head, what happens, the programme, the desk edge; and over all of it, when one is open, the vote. */

import type { ComponentChildren, JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { isPlain } from "../../hub/client/ballot.ts";
import { text } from "../../hub/client/catalogue.ts";
import { dated } from "../../hub/client/format.ts";
import { Icon } from "../../hub/client/parts/Icon.tsx";
import { Key } from "../../hub/client/parts/Key.tsx";
import type { VotePart } from "../../hub/client/protocol.ts";
import type { AfarProps } from "./afar/afar.ts";
import { AfarEdge, UnjoinedEdge } from "./afar/AfarEdge.tsx";
import { AfarHeader } from "./afar/AfarHeader.tsx";
import { AfarSitting, DevicesView } from "./afar/AfarSitting.tsx";
import { SiteView } from "./afar/RoomPeople.tsx";
import { AfarStrips, SmallStage, Voices } from "./afar/Strips.tsx";
import { AgendaPanel } from "./AgendaPanel.tsx";
import { AmendEdge, AmendView } from "./Amendments.tsx";
import { Away } from "./Away.tsx";
import { BoxCover } from "./box/BoxCover.tsx";
import { KeysView } from "./box/Keys.tsx";
import { keysEdge } from "./box/KeysEdge.tsx";
import { BoxStrips } from "./box/Strips.tsx";
import { showsBallot } from "./documents/ballot-reading.ts";
import { BallotEdge } from "./documents/BallotText.tsx";
import { Lead } from "./documents/heading.tsx";
import { DocumentsView } from "./documents/InSitting.tsx";
import { GoneNotice } from "./documents/Notices.tsx";
import { OverSitting } from "./documents/OverSitting.tsx";
import { hidesSitting, showsBrief } from "./documents/showing.ts";
import { ExportNotice } from "./documents/notes/Export.tsx";
import { ElectionsView } from "./Elections.tsx";
import { Header } from "./Header.tsx";
import { ManualView } from "./Help.tsx";
import { JoinEdge, JoinView } from "./Prejoin.tsx";
import { Leaving, LeavingEdge } from "./Leaving.tsx";
import { narrow } from "./narrow.ts";
import { messagesOf } from "./notices.ts";
import { NominateEdge, NominateSure, NominateSureEdge, NominateView } from "./Nominating.tsx";
import { NowPanel } from "./NowPanel.tsx";
import { pageOf } from "./page.ts";
import { back } from "./Panel.tsx";
import { PastVote, PastVotes } from "./PastVotes.tsx";
import { AskEdge, AskView, QuestionsView } from "./Questions.tsx";
import { Scroller } from "./Scroller.tsx";
import { SheetCover } from "./SheetCover.tsx";
import type { Tablet } from "./tablet.ts";
import { TakingBack, TakingBackEdge } from "./TakingBack.tsx";
import { ItemView, NoticesView, SeatsView, SettingsView, WhyView } from "./Views.tsx";
import { VersionsView } from "./Versions.tsx";
import { VoteCover } from "./VoteCover.tsx";
import { isSettled, showsResult } from "./voting-face.ts";
import { Writing, WritingEdge } from "./Writing.tsx";
import { type TabletKey, reasonText, say } from "./words.ts";

export function Screen({ afar }: AfarProps): JSX.Element {
  const { tablet } = afar;
  const { session, vote } = tablet.live.parts;
  const page = pageOf(session.value, tablet.live.link.value);
  if (page === "connecting") return <Alone busy title="tablet.connecting" />;
  if (page === "ended" && tablet.live.link.value.suspended) return <Suspended />;
  if (page === "ended") return <Ended reason={tablet.live.link.value.ended ?? ""} />;
  if (page === "hidden") return <Alone title="tablet.hidden" hint="tablet.hidden_hint" icon>{tablet.joining.inside.value && <p>{say("tablet.afar.self_off")}</p>}</Alone>;
  const covered = showsBallot(tablet);
  return (
    <>
      <Under covered={covered}><Sitting afar={afar} /></Under>
      {covered && vote.value && <Cover key={vote.value.id} afar={afar} vote={vote.value} />}
    </>
  );
}

/** A personnel ballot has its own way of being marked. */
function Cover({ afar, vote }: AfarProps & { vote: VotePart }): JSX.Element {
  const { tablet } = afar;
  const hall = <SmallStage afar={afar} />;
  if (vote.verifiable && tablet.booth.value) return <BoxCover tablet={tablet} booth={tablet.booth.value} vote={vote} above={hall} />;
  if (vote.sheet) return <SheetCover tablet={tablet} vote={vote} sheet={vote.sheet} above={hall} />;
  return <VoteCover tablet={tablet} vote={vote} above={hall} onPress={tablet.live.press} />;
}

/** The page keeps its place while a vote covers it, and gets its focus back. */
function Under({ covered, children }: { covered: boolean; children: ComponentChildren }): JSX.Element {
  const focused = useRef<Element | null>(null);
  const before = useRef(false);
  if (covered && !before.current) focused.current = document.activeElement;
  useLayoutEffect(() => {
    const came = before.current && !covered;
    before.current = covered;
    if (came && focused.current instanceof HTMLElement) focused.current.focus();
  }, [covered]);
  return <div class={covered ? "page under" : "page"}>{children}</div>;
}

function Sitting({ afar }: AfarProps): JSX.Element {
  const { tablet } = afar;
  const remote = afar.shown.value;
  const form = formEdge(tablet);
  return (
    <>
      {hidesSitting(tablet) ? <OverSitting tablet={tablet}><Strips afar={afar} /></OverSitting> : <Meeting afar={afar} />}
      {remote ? <AfarEdge afar={afar} form={form} /> : form ?? <UnjoinedEdge afar={afar} />}
      <Voices tablet={tablet} />
    </>
  );
}

function Meeting({ afar }: AfarProps): JSX.Element {
  const { tablet } = afar;
  const remote = afar.shown.value;
  const lead = showsBrief(tablet) ? <Lead back={say(narrow.value ? "tablet.back" : "tablet.agenda")} onBack={() => back(tablet)} title="" /> : undefined;
  return (
    <Scroller afar={afar}>
      {remote ? <AfarHeader afar={afar} /> : <Header tablet={tablet} lead={lead} class={lead ? "rd-bar" : ""} />}
      <Strips afar={afar} />
      {remote ? <AfarSitting afar={afar}><Right tablet={tablet} /></AfarSitting> : <Panels tablet={tablet} />}
    </Scroller>
  );
}

function Strips({ afar }: AfarProps): JSX.Element {
  const { tablet } = afar;
  // Under a document the desk edge tells of a lost link, so that the page does not move.
  const told = hidesSitting(tablet) && !tablet.fresh.value;
  return (
    <div class="strips">
      {!told && <Away tablet={tablet} hint />}
      <AfarStrips afar={afar} />
      <Missed tablet={tablet} />
      {tablet.booth.value && <BoxStrips tablet={tablet} booth={tablet.booth.value} />}
      <GoneNotice reader={tablet.reader} />
      {!hidesSitting(tablet) && <ExportNotice notes={tablet.notes} />}
      <Message tablet={tablet} />
      {tablet.live.ballot.value.superseded && <div class="strip"><Icon name="danger" /><div><b>{say("tablet.superseded")}.</b> <span>{say("tablet.superseded_hint")}</span></div></div>}
    </div>
  );
}

function fillsWithResult({ live, view, tab, putAway }: Tablet): boolean {
  const vote = live.parts.vote.value;
  return view.value.is === "now" && tab.value === "now" && vote !== undefined && isSettled(vote) && showsResult(vote, live.parts.agenda.value, putAway.value);
}

function Panels({ tablet }: { tablet: Tablet }): JSX.Element {
  const { is } = tablet.view.value;
  const briefed = showsBrief(tablet);
  const whole = briefed || (is !== "now" && is !== "item");
  if (fillsWithResult(tablet)) return <main class={tablet.fresh.value ? "sitting result" : "sitting result stale"}><NowPanel tablet={tablet} /></main>;
  return (
    <main class={`sitting${whole ? " whole" : ""}${briefed ? " briefed" : ""}${tablet.fresh.value ? "" : " stale"}`} data-tab={tablet.tab.value} data-view={is}>
      <Tabs tablet={tablet} />
      <AgendaPanel tablet={tablet} />
      <Right tablet={tablet} />
    </main>
  );
}

/** A form has its own desk edge; under everything else stands my standing. */
function formEdge(tablet: Tablet): JSX.Element | undefined {
  const vote = tablet.live.parts.vote.value;
  if (vote && tablet.ballotReading.value?.vote === vote.id) return <BallotEdge tablet={tablet} vote={vote} />;
  switch (tablet.view.value.is) {
    case "write": return <WritingEdge tablet={tablet} />;
    case "join": return <JoinEdge tablet={tablet} />;
    case "leave": return <LeavingEdge tablet={tablet} />;
    case "question": return <AskEdge tablet={tablet} />;
    case "nominate": return <NominateEdge tablet={tablet} />;
    case "nominate_sure": return <NominateSureEdge tablet={tablet} />;
    case "amend": return <AmendEdge tablet={tablet} />;
    case "stand_down": case "take_back": return <TakingBackEdge tablet={tablet} />;
    case "keys": return keysEdge(tablet);
    default: return undefined;
  }
}

function Right({ tablet }: { tablet: Tablet }): JSX.Element | undefined {
  const view = tablet.view.value;
  switch (view.is) {
    case "now": return <NowPanel tablet={tablet} />;
    case "item": return <ItemView key={view.id} tablet={tablet} id={view.id} />;
    case "vote": return <PastVote tablet={tablet} id={view.id} />;
    case "write": return <Writing tablet={tablet} />;
    case "join": return <JoinView tablet={tablet} />;
    case "leave": return <Leaving tablet={tablet} />;
    case "site": return <SiteView tablet={tablet} />;
    case "devices": return <DevicesView tablet={tablet} />;
    case "seats": return <SeatsView tablet={tablet} />;
    case "versions": return <VersionsView tablet={tablet} />;
    case "votes": return <PastVotes tablet={tablet} />;
    case "notices": return <NoticesView tablet={tablet} />;
    case "questions": return <QuestionsView tablet={tablet} />;
    case "question": return <AskView tablet={tablet} />;
    case "elections": return <ElectionsView tablet={tablet} />;
    case "nominate": return <NominateView tablet={tablet} />;
    case "nominate_sure": return <NominateSure tablet={tablet} />;
    case "amend": return <AmendView tablet={tablet} />;
    case "stand_down": case "take_back": return <TakingBack tablet={tablet} />;
    case "settings": return <SettingsView tablet={tablet} />;
    case "manual": return <ManualView tablet={tablet} />;
    case "documents": case "speech": return <DocumentsView tablet={tablet} />;
    case "why": return <WhyView tablet={tablet} />;
    case "keys": return tablet.booth.value && <KeysView tablet={tablet} booth={tablet.booth.value} />;
  }
}

/** On a phone there is room for one of the two. */
function Tabs({ tablet }: { tablet: Tablet }): JSX.Element {
  const { tab } = tablet;
  return (
    <div class="tabs" role="group" aria-label={say("tablet.tabs")}>
      {(["now", "agenda"] as const).map((name) => (
        <Key key={name} pressed={tab.value === name} onPress={() => { tab.value = name; }}>{say(`tablet.tab_${name}`)}</Key>
      ))}
    </div>
  );
}

/** The newest message that was not read yet. */
function Message({ tablet }: { tablet: Tablet }): JSX.Element | null {
  const notice = messagesOf(tablet.live.parts.own.value).find(({ id }) => !tablet.reading.read.value.has(id));
  return (
    <div role="status">
      {notice && (
        <div class="strip">
          <Icon name="bell" />
          <div><b>{say("tablet.message_at", { time: dated(notice.at / 1000) })}</b> <span>{notice.text}</span></div>
          <Key onPress={() => tablet.reading.mark(notice.id)}>{say("tablet.notice_mark")}</Key>
        </div>
      )}
    </div>
  );
}

/** An earlier vote ended before what was pressed in it was settled here. */
function Missed({ tablet }: { tablet: Tablet }): JSX.Element | null {
  const { missed } = tablet.live.ballot.value;
  if (missed === undefined) return null;
  const counted = tablet.live.parts.own.value?.past?.[missed.vote]?.choice;
  const key: TabletKey = missed.mayBeIn ? "tablet.missed_perhaps" : "tablet.missed";
  return (
    <div class="strip loss" role="alert">
      <Icon name="lost" />
      <div><b>{say(key, { choice: text(isPlain(missed.choice) ? `words.${missed.choice}` : "words.ballot_sheet") })}</b> <span>{counted && `${say("tablet.missed_counted", { choice: text(`words.${counted}`) })} `}{say("tablet.missed_hint")}</span></div>
      <Key onPress={tablet.live.dropPress}>{say("tablet.notice_mark")}</Key>
    </div>
  );
}

interface AloneProps { title: TabletKey; hint?: TabletKey; busy?: boolean; icon?: boolean; children?: ComponentChildren }

/** One sentence in the middle of the screen: there is nothing else to see here. */
function Alone({ title, hint, busy, icon, children }: AloneProps): JSX.Element {
  return (
    <main class="single" aria-busy={busy === true}>
      {icon && <Icon name="lock" />}
      <h1 class="serif">{say(title)}</h1>
      {hint && <p>{say(hint)}</p>}
      {children}
    </main>
  );
}

function Suspended(): JSX.Element {
  return (
    <Alone title="tablet.suspended_delegate" hint="tablet.suspended_delegate_hint">
      <a class="key" href="/sign-in">{say("tablet.sign_in")}</a>
    </Alone>
  );
}

function Ended({ reason }: { reason: string }): JSX.Element {
  const title = reason === "not_allowed" ? "tablet.ended_not_allowed" : "tablet.ended";
  return (
    <Alone title={title} hint="tablet.ended_hint">
      <p class="k">{reason === "revoked" ? say("tablet.ended_revoked") : reason === "not_signed_in" ? say("tablet.ended_expired") : reasonText(reason)}</p>
      <a class="key" href="/sign-in">{say("tablet.sign_in")}</a>
    </Alone>
  );
}
