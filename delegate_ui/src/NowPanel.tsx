/** What happens now: the item under way, who speaks and who waits; or that the sitting has not begun, pauses, is over. */

import type { JSX } from "preact";
import { text } from "../../hub/client/catalogue.ts";
import { numberOf } from "../../hub/client/figures.ts";
import { hour, moment } from "../../hub/client/format.ts";
import { HalfDrum } from "../../hub/client/parts/HalfDrum.tsx";
import { Icon } from "../../hub/client/parts/Icon.tsx";
import { promisesOnWall, shownPromises } from "../../hub/client/promises.ts";
import type { GroupRoomShape, SessionPart, SittingShape } from "../../hub/client/protocol.ts";
import { waitingIn } from "../../hub/client/scenes/waiting.ts";
import { openLists, partsOf } from "../../hub/client/series.ts";
import { Listed, Private, matterOn, titleClass } from "./Asked.tsx";
import { Unreviewed } from "./box/Parts.tsx";
import { ReadTextKey } from "./documents/BallotText.tsx";
import { ItemOpening, SessionDocuments } from "./documents/InSitting.tsx";
import { OpenElections } from "./Elections.tsx";
import { Floor } from "./Floor.tsx";
import { momentOf, sittingAtHand } from "./page.ts";
import { nameOf } from "./people.ts";
import { Promises } from "./Promises.tsx";
import { TopicLine } from "./Questions.tsx";
import { meetsNow } from "./rooming.ts";
import { OpenLists, Proceedings, Summaries } from "./Series.tsx";
import { sittingHours } from "./sitting-hours.ts";
import type { Tablet } from "./tablet.ts";
import { VotePanel } from "./VotePanel.tsx";
import { formOf, showsResult } from "./voting-face.ts";
import { Waiting } from "./Waiting.tsx";
import { type TabletKey, say } from "./words.ts";

export function NowPanel({ tablet }: { tablet: Tablet }): JSX.Element {
  const { agenda, vote } = tablet.live.parts;
  const shown = vote.value;
  if (shown && showsResult(shown, agenda.value, tablet.putAway.value)) return <VotePanel tablet={tablet} vote={shown} />;
  return <Proceeding tablet={tablet} />;
}

/** The same without a vote's result. */
export function Proceeding({ tablet }: { tablet: Tablet }): JSX.Element {
  const { session, attendance, agenda } = tablet.live.parts;
  const sitting = session.value && sittingAtHand(session.value, attendance.value?.sitting);
  if (session.value === undefined) return <section class="pn" />;
  const now = momentOf(session.value, sitting);
  if (now === "break") return <Break tablet={tablet} sitting={sitting} />;
  if (now !== "open") return <Apart tablet={tablet} session={session.value} sitting={sitting} now={now} />;
  return <UnderWay tablet={tablet} id={agenda.value?.under_way} />;
}

function UnderWay({ tablet, id }: { tablet: Tablet; id: string | undefined }): JSX.Element {
  const agenda = tablet.live.parts.agenda.value;
  const item = agenda?.items[id ?? ""];
  const number = numberOf(agenda, id);
  const group = groupAhead(tablet);
  const next = group ? undefined : agenda?.items[agenda.next ?? ""];
  const title = item?.title ?? next?.title ?? say(group ? "tablet.in_groups" : "tablet.no_item_yet");
  const atHand = item ? id : next && agenda?.next;
  const room = tablet.live.parts.session.value?.rooms[tablet.live.welcome.value?.room ?? "hall"];
  const { questioning: { value: questioning }, floor, proceedings } = tablet.live.parts;
  const earlier = shownPromises(questioning).filter((promise) => !promise.on_wall && promise.item === id);
  // A list of other items' drafts must not push those who wait to speak out of sight.
  const listed = openLists(proceedings.value).some((series) => partsOf(series).some((part) => part.item === id));
  const listsFirst = listed || (questioning?.respondent === undefined && waitingIn(floor.value).length === 0);
  return (
    <section class="pn now going" aria-labelledby="title" tabIndex={0}>
      <div class="it">
        {room?.kind === "group" && <p class="k"><b>{say("tablet.group_room", { room: room.name })}</b></p>}
        <div class="k">
          {item && number !== undefined && <><b>{text("words.item", { number })}</b> · </>}
          {item ? text("words.item_now") : say(group ? "tablet.by_programme" : "tablet.no_item")}
        </div>
        <h1 class={titleClass(title)} id="title">{title}</h1>
        {group && <MyGroup tablet={tablet} group={group} />}
        {!item && next && <div class="k">{text("words.next")}</div>}
        {item?.presenter && <div class="k">{say("tablet.presents", { name: item.presenter })}</div>}
      </div>
      <NextVote tablet={tablet} title={item?.title} />
      <Floor tablet={tablet} below={<div class="lists"><Promises promises={earlier} />{!listsFirst && <OpenLists tablet={tablet} />}</div>}>
        <Promises promises={promisesOnWall(questioning)} />
        <TopicLine tablet={tablet} />
        <div class="rd-of-item">{atHand && <ItemOpening tablet={tablet} item={atHand} />}<SessionDocuments tablet={tablet} /></div>
        <div class="lists">
          {listsFirst && <OpenLists tablet={tablet} />}
          <OpenElections tablet={tablet} />
          <Proceedings tablet={tablet} item={id} />
          <Summaries tablet={tablet} item={id} />
        </div>
      </Floor>
    </section>
  );
}

/** A group may discuss without a desk; then no tablet is led into its room, and it has to be named here. */
function groupAhead(tablet: Tablet): GroupRoomShape | undefined {
  const { own, groups, agenda, session } = tablet.live.parts;
  const group = groups.value?.rooms[groups.value.places?.[own.value?.person ?? ""] ?? ""];
  return group && group.item === undefined && meetsNow(group, agenda.value, session.value?.sitting) ? group : undefined;
}

function MyGroup({ tablet, group }: { tablet: Tablet; group: GroupRoomShape }): JSX.Element {
  return (
    <>
      <p><b>{say("tablet.my_group", { room: group.name })}</b></p>
      {group.presiding && <p class="k">{say("tablet.group_leader", { name: nameOf(tablet.live.parts.people.value, group.presiding) })}</p>}
    </>
  );
}

/** A vote that is prepared: what is asked, unless the item says it already, and when it passes. */
function NextVote({ tablet, title }: { tablet: Tablet; title: string | undefined }): JSX.Element | null {
  const vote = tablet.live.parts.vote.value;
  if (vote?.stage !== "prepared") return null;
  return (
    <div class="nv">
      <Icon name="vote" />
      <div>
        <div class="k"><b>{say("tablet.vote_prepared")}</b> · {[matterOn(tablet, vote).kind, say(formOf(vote))].filter(Boolean).join(" · ")}<Private vote={vote} /><Unreviewed vote={vote} /></div>
        {vote.title !== title && <div class="serif">{vote.title}</div>}
        <Listed tablet={tablet} vote={vote} />
        <div class="k">{text("words.passes_when", { needed: vote.needed, total: vote.base })}</div>
        {tablet.reader.shelf.value && <ReadTextKey tablet={tablet} vote={vote} />}
      </div>
    </div>
  );
}

function Break({ tablet, sitting }: { tablet: Tablet; sitting: SittingShape | undefined }): JSX.Element {
  const at = sitting?.resumes_at;
  return (
    <section class="pn now breaks">
      <HalfDrum
        remaining={() => (at === undefined ? null : (at - tablet.live.now.value) / 1000)}
        {...(at === undefined ? {} : { resumesAt: hour(at / 1000) })}
      />
      <SessionDocuments tablet={tablet} />
    </section>
  );
}

const TOLD: Readonly<Record<"none" | "planned" | "closed" | "session_closed", TabletKey>> = {
  none: "tablet.no_sitting", planned: "tablet.sitting_planned",
  closed: "tablet.sitting_closed", session_closed: "tablet.session_closed",
};

interface ApartProps { tablet: Tablet; session: SessionPart; sitting: SittingShape | undefined; now: keyof typeof TOLD }

/** Before the first and after the last word: which session this is, and when it goes on. */
function Apart({ tablet, session, sitting, now }: ApartProps): JSX.Element {
  return (
    <section class="pn now apart" aria-labelledby="title">
      <div class="k">{[session.council, session.venue].filter(Boolean).join(" · ")}</div>
      <h1 class="serif" id="title">{session.name}</h1>
      {sitting && !session.host && <p class="l"><b>{sitting.title}</b></p>}
      {now === "planned" && sitting?.starts && <p class="l">{say(...sittingHours(sitting.starts, sitting.ends))}</p>}
      <p class="st">{say(TOLD[now])}</p>
      {sitting?.closed_at !== undefined && now === "closed" && (
        <p class="k">{say("tablet.closed_at", { time: moment(sitting.closed_at / 1000) })}</p>
      )}
      <Waiting tablet={tablet} />
      <SessionDocuments tablet={tablet} />
    </section>
  );
}
