/** The header: one line with whose screen this is, its marks, the documents, the secretary, the time and ⋯. */

import type { ComponentChildren, JSX } from "preact";
import { say as readerSay } from "../../hub/client/documents/words.ts";
import { HOME } from "../../hub/client/media/party.ts";
import { CallLink } from "../../hub/client/media/CallLink.tsx";
import { RecordingMark } from "../../hub/client/media/RecordingMark.tsx";
import { hour } from "../../hub/client/format.ts";
import { Logo } from "../../hub/client/parts/Icon.tsx";
import { Key } from "../../hub/client/parts/Key.tsx";
import { LinkState } from "../../hub/client/parts/LinkState.tsx";
import { Menu, type MenuAct } from "../../hub/client/parts/Menu.tsx";
import { SessionBadge } from "../../hub/client/parts/SessionBadge.tsx";
import type { SessionPart } from "../../hub/client/protocol.ts";
import { linkShown } from "../../hub/client/told.ts";
import { otherActs, secretaryAct } from "./acts.ts";
import { hasDocuments, maySearch, toSearch, toShelf } from "./documents/showing.ts";
import { MicrophoneTab } from "./Microphone.tsx";
import { narrow } from "./narrow.ts";
import { callOf } from "./notices.ts";
import { inPrivate, sittingAtHand } from "./page.ts";
import { belongsTo, ownName, siteOf } from "./people.ts";
import { attendanceLine } from "./standing.ts";
import type { Tablet } from "./tablet.ts";
import { said, say } from "./words.ts";

export interface HeaderProps {
  tablet: Tablet;
  /** Replaces the logo and the name: a way back, and a title of the class `who`, which alone may shorten. */
  lead?: ComponentChildren;
  /** Replaces the key to the documents, which then moves into the menu. A phone shows no keys. */
  keys?: ComponentChildren;
  /** The menu's first entries. */
  acts?: readonly MenuAct[];
  class?: string;
}

export function Header({ tablet, lead, keys, acts = [], class: more = "" }: HeaderProps): JSX.Element {
  const { session, people, own } = tablet.live.parts;
  const link = linkShown(tablet.live.link.value, tablet.quarter.value);
  const roomy = !narrow.value;
  const calls = tablet.live.allowed("CallSecretary");
  const inLine = roomy ? ["secretary", ...(keys === undefined ? ["documents", "search"] : [])] : [];
  const entries = [...acts, ...(calls ? [secretaryAct(tablet)] : []), ...otherActs(tablet)].filter(({ id }) => !inLine.includes(id));
  return (
    <header class={`top ${more}`}>
      {lead ?? <><Logo /><div class="who"><b>{ownName(people.value, own.value)}{session.value?.host && <span> · {session.value.name}</span>}</b></div></>}
      <div class="marks-line"><Marks tablet={tablet} /></div>
      <MicrophoneTab tablet={tablet} />
      {/* Anything worse has a banner under this line. */}
      {link.kind === "late" && <LinkState link={link} />}
      <CallLink live={tablet.live} />
      {roomy && (keys ?? <DocumentsKey tablet={tablet} />)}
      {roomy && calls && <CallSecretary tablet={tablet} />}
      <Time tablet={tablet} />
      <Menu acts={entries} label={say("tablet.other_acts")} look="bare" note={<Facts tablet={tablet} />} />
    </header>
  );
}

/** Who and where I am, since when, and how the connection stands. */
function Facts({ tablet }: { tablet: Tablet }): JSX.Element {
  const { session, people, own, attendance } = tablet.live.parts;
  const me = own.value;
  const sitting = session.value && sittingAtHand(session.value, attendance.value?.sitting);
  const site = me && siteOf(session.value, me.room);
  const attends = me && attendanceLine(me);
  const facts = [
    me && belongsTo(people.value, me.person),
    site && (me?.room === HOME ? site : say("tablet.at_site", { name: site })),
    attends && said(attends),
  ];
  return (
    <>
      <p><b>{ownName(people.value, me)}</b></p>
      <p>{facts.filter(Boolean).join(" · ")}</p>
      <p>{[(session.value?.host || site) && session.value?.name, !session.value?.host && sitting?.title].filter(Boolean).join(" · ")}</p>
      <LinkState link={linkShown(tablet.live.link.value, tablet.quarter.value)} />
    </>
  );
}

/** A session without documents still has the library to search. */
function DocumentsKey({ tablet }: { tablet: Tablet }): JSX.Element | null {
  if (hasDocuments(tablet)) return <Key look="plain" icon="page" class="to-documents" onPress={() => toShelf(tablet)}><span>{readerSay("reader.documents")}</span></Key>;
  if (!maySearch(tablet)) return null;
  return <Key look="plain" icon="search" class="to-documents" onPress={() => toSearch(tablet)}><span>{readerSay("reader.search_documents")}</span></Key>;
}

export function Marks({ tablet }: { tablet: Tablet }): JSX.Element {
  const session = tablet.live.parts.session.value;
  return (
    <>
      {session?.mark && <SessionBadge label={say(`tablet.mark_${session.mark}`)} />}
      <RecordingMark on={tablet.live.media.recording} />
      {inPrivate(session) && <b class="tag private">{say("tablet.private")}</b>}
    </>
  );
}

/** Why this is no real session, where it is none. On a ballot it is no link. */
export function Marked({ session }: { session: SessionPart | undefined }): JSX.Element | null {
  return session?.mark === undefined ? null : <b class="tag">{say(`tablet.mark_${session.mark}`)}</b>;
}

export function Time({ tablet }: { tablet: Tablet }): JSX.Element {
  const time = hour(tablet.quarter.value / 1000);
  return <time class="tm" dateTime={time}>{time}</time>;
}

export function CallSecretary({ tablet }: { tablet: Tablet }): JSX.Element {
  const { label, onAct } = secretaryAct(tablet);
  const called = callOf(tablet.live.parts.own.value, "call_secretary") !== undefined;
  return <Key icon="bell" look="plain" class="bell" pressed={called} onPress={onAct}><span>{label}</span></Key>;
}
