/** Facts to glance at: session, quorum, delay, the lobby, calls, the hub's time and link, the user and who presides; each opens its panel. */

import type { JSX } from "preact";
import { text } from "../../hub/client/catalogue.ts";
import { CallLink } from "../../hub/client/media/CallLink.tsx";
import { RecordingMark } from "../../hub/client/media/RecordingMark.tsx";
import { hour, moment, of } from "../../hub/client/format.ts";
import { linkShown } from "../../hub/client/told.ts";
import { Icon, Logo } from "../../hub/client/parts/Icon.tsx";
import { LinkState } from "../../hub/client/parts/LinkState.tsx";
import type { SittingShape } from "../../hub/client/protocol.ts";
import { whenHeld } from "./closing.ts";
import { oneCopy } from "./copies.ts";
import { delay, delayWords, forecast } from "./delay.ts";
import type { Desk } from "./desk.ts";
import { LobbyFact } from "./LobbyFact.tsx";
import { type Facts, inGroup, nameOf, personOf, presidingOf, shortName, sittingOf } from "./facts.ts";
import { unanswered } from "./notices.ts";
import { recordingTrouble } from "./recording.ts";
import { chairWord, hasRemote, hasTimetable, rollOf } from "./room.ts";
import { type Phrase, say, told } from "./words.ts";

export function Header({ desk }: { desk: Desk }): JSX.Element {
  const f = desk.facts.value;
  const chair = presidingOf(f, desk.live.welcome.value?.room);
  return (
    <header class="top">
      <Logo />
      <Who desk={desk} f={f} heardAt={desk.live.link.value.heardAt ?? f.now} />
      <div class="facts">
        <Present desk={desk} f={f} />
        {hasTimetable(f) && <Behind desk={desk} f={f} />}
        <CallLink live={desk.live} />
        {hasRemote(f) && <LobbyFact desk={desk} f={f} />}
        <Bell desk={desk} f={f} />
        <button type="button" class="fact time" onClick={() => desk.show("devices")}>
          <b><Time desk={desk} /></b>
          <LinkState link={linkShown(desk.live.link.value, f.now)} brief />
        </button>
        <button type="button" class="fact chair" onClick={() => desk.show("presiding")}>
          <b>{personOf(f, f.own?.person)?.name ?? f.own?.name}</b>
          <span>{told(chairWord(f))}{chair !== f.own?.person && `: ${nameOf(f, chair)}`}</span>
        </button>
        <button type="button" class="fact r help" aria-label={text("words.manual")} onClick={() => { desk.opened.value = { is: "manual" }; }}><Icon name="help" /></button>
      </div>
    </header>
  );
}

export function Time({ desk }: { desk: Desk }): JSX.Element {
  return <time role="timer" aria-label={say("desk.hub_time")}>{moment(desk.live.now.value / 1000)}</time>;
}

const MOST_LETTERS = 34;

/** Rather "Kỳ họp thứ 3" alone than the council's name cut in half. */
function fitting({ session }: Facts): string {
  const name = shortName(session?.name ?? "");
  if (session?.host) return name;
  return session?.mark || name.length > MOST_LETTERS ? name.replace(/(?:,| của)? HĐND.*$/u, "") : name;
}

/** A long title would push out whether the council sits or rests. */
function dayAndPart(sitting: SittingShape): string {
  return sitting.title.length > MOST_LETTERS ? whenHeld(sitting) : sitting.title;
}

function Who({ desk, f, heardAt }: { desk: Desk; f: Facts; heardAt: number }): JSX.Element {
  const sitting = sittingOf(f);
  const stage: Phrase = [`desk.stage.${sitting?.stage ?? "planned"}`];
  return (
    <div class="who">
      <span>
        {f.session?.mark && <em class="tag">{say(`desk.mark_${f.session.mark}`)}</em>}
        <b title={f.session?.name}>{fitting(f)}</b>
      </span>
      <span class="when">
        {oneCopy(f) && <em class="tag one" title={oneCopy(f)}><Icon name="lost" />{say("desk.one_copy_short")}</em>}
        {sitting?.closed && <em class="tag"><Icon name="lock" />{say("desk.private_short")}</em>}
        {inGroup(f) && <em class="tag">{f.session?.rooms[f.room ?? ""]?.name}</em>}
        <Recorded desk={desk} />
        <span class="sitting">
          <span class="yields">{f.fresh ? sitting && (f.session?.host ? whenHeld(sitting) : dayAndPart(sitting)) : say("desk.figures_stopped", { time: moment(heardAt / 1000) })}</span>
          {f.fresh && <span class="stands">{` · ${told(stage)}`}</span>}
        </span>
      </span>
    </div>
  );
}

/** That it is recorded, or why it is not though it ought to be. */
function Recorded({ desk }: { desk: Desk }): JSX.Element {
  const trouble = recordingTrouble(desk.live.media.link.value);
  return (
    <>
      <RecordingMark on={desk.live.media.recording} />
      {trouble && <em class="tag one" role="alert" title={say(trouble.why)}><Icon name="mute" />{say(trouble.short)}</em>}
    </>
  );
}

function Present({ desk, f }: { desk: Desk; f: Facts }): JSX.Element {
  const { present, total, note, quorate } = rollOf(f);
  return (
    <button type="button" class="fact roll" onClick={() => desk.show("people")}>
      <b>{say("desk.present", { count: of(present, total) })}</b>
      {quorate ? <span class="ok">✓ {told(note)}</span> : <span class={quorate === false ? "loss" : undefined}>{told(note)}</span>}
    </button>
  );
}

function Behind({ desk, f }: { desk: Desk; f: Facts }): JSX.Element {
  const sitting = sittingOf(f);
  const end = f.agenda && sitting && forecast(f.agenda, sitting, f.now);
  if (f.agenda === undefined || sitting === undefined || end === undefined) return <div class="fact pace">{say(`desk.stage.${sitting?.stage ?? "planned"}`)}</div>;
  const { late, words } = delayWords(delay(f.agenda, sitting, f.now));
  return (
    <button type="button" class={`fact pace${late ? " late" : ""}`} onClick={() => { desk.wide.value = !desk.wide.value; }}>
      <b>{told(words)}</b>
      <span>{say("desk.forecast", { time: hour(end / 1000) })}</span>
    </button>
  );
}

function Bell({ desk, f }: { desk: Desk; f: Facts }): JSX.Element {
  const count = unanswered(f).length;
  return (
    <button type="button" class={`fact r bell${count > 0 ? " on" : ""}`} aria-label={say("desk.notices_count", { count })} onClick={() => desk.show("notices")}>
      <Icon name="bell" />
      {count > 0 && <b aria-hidden="true">{count}</b>}
    </button>
  );
}
