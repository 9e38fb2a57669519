/** The desk's one header line: the session and its marks, whatever has failed, quorum, delay, calls, the time and a menu. */

import type { JSX } from "preact";
import { useLayoutEffect } from "preact/hooks";
import { text } from "../../hub/client/catalogue.ts";
import { CallLink } from "../../hub/client/media/CallLink.tsx";
import { RecordingMark } from "../../hub/client/media/RecordingMark.tsx";
import { hour, moment, of } from "../../hub/client/format.ts";
import { linkShown } from "../../hub/client/told.ts";
import { Icon, Logo } from "../../hub/client/parts/Icon.tsx";
import { LinkState } from "../../hub/client/parts/LinkState.tsx";
import { Menu, type MenuAct } from "../../hub/client/parts/Menu.tsx";
import { SessionBadge } from "../../hub/client/parts/SessionBadge.tsx";
import { oneCopy } from "./copies.ts";
import { delay, delayWords, forecast } from "./delay.ts";
import type { Desk } from "./desk.ts";
import { LobbyFact } from "./LobbyFact.tsx";
import { type Facts, inGroup, nameOf, personOf, presidingOf, shortName, sittingOf } from "./facts.ts";
import { unanswered } from "./notices.ts";
import { neverHadSound, noteSound, recordingTrouble } from "./recording.ts";
import { chairWord, hasRemote, hasTimetable, rollOf } from "./room.ts";
import { joined, say, told } from "./words.ts";

export function Header({ desk }: { desk: Desk }): JSX.Element {
  const f = desk.facts.value;
  // What comes and goes stands left of the keys that stay, so that none of those moves.
  return (
    <header class="top">
      <Logo />
      <Who desk={desk} f={f} />
      {hasRemote(f) && <LobbyFact desk={desk} f={f} />}
      <LinkTrouble desk={desk} f={f} />
      <CallLink live={desk.live} />
      <div class="facts">
        <Present desk={desk} f={f} />
        {hasTimetable(f) && <Behind desk={desk} f={f} />}
        <Bell desk={desk} f={f} />
        <b class="hour"><Time desk={desk} /></b>
        <Menu look="bare" label={say("desk.header_menu")} acts={menuActs(desk, f)} note={<SittingNote desk={desk} f={f} />} />
      </div>
    </header>
  );
}

function menuActs(desk: Desk, f: Facts): MenuAct[] {
  const chair = presidingOf(f, desk.live.welcome.value?.room);
  const user = personOf(f, f.own?.person)?.name ?? f.own?.name ?? "";
  const presides = chair === f.own?.person ? told(chairWord(f)) : `${told(chairWord(f))}: ${nameOf(f, chair)}`;
  const legend: MenuAct = { id: "legend", icon: "grid", label: say("desk.legend"), onAct: () => desk.show("legend") };
  return [
    { id: "manual", icon: "help", label: text("words.manual"), onAct: () => desk.run({ open: { is: "manual" } }) },
    ...(f.session?.host ? [] : [legend]),
    { id: "devices", icon: "link", label: say("desk.connection"), onAct: () => desk.show("devices") },
    { id: "screen", icon: "sliders", label: say("desk.screen_and_account"), onAct: () => desk.show("screen") },
    { id: "presiding", icon: "people", label: joined([user, presides]), onAct: () => desk.show("presiding") },
  ];
}

function SittingNote({ desk, f }: { desk: Desk; f: Facts }): JSX.Element {
  const sitting = sittingOf(f);
  return (
    <>
      {sitting && <p>{joined([sitting.title, [`desk.stage.${sitting.stage}`]])}</p>}
      <p>{told(rollOf(f).note)}</p>
      <LinkState link={linkShown(desk.live.link.value, f.now)} brief />
    </>
  );
}

export function Time({ desk }: { desk: Desk }): JSX.Element {
  return <time role="timer" aria-label={say("desk.hub_time")}>{hour(desk.live.now.value / 1000)}</time>;
}

const MOST_LETTERS = 34;

/** Rather "Kỳ họp thứ 3" alone than the council's name cut in half. */
function fitting({ session }: Facts): string {
  const name = shortName(session?.name ?? "");
  if (session?.host) return name;
  return session?.mark || name.length > MOST_LETTERS ? name.replace(/(?:,| của)? HĐND.*$/u, "") : name;
}

function Who({ desk, f }: { desk: Desk; f: Facts }): JSX.Element {
  const heardAt = desk.live.link.value.heardAt ?? f.now;
  return (
    <div class="who">
      <b title={f.session?.name}>{fitting(f)}</b>
      {f.session?.mark && <SessionBadge label={say(`desk.mark_${f.session.mark}`)} />}
      {oneCopy(f) && <em class="tag one" title={oneCopy(f)}><Icon name="lost" />{say("desk.one_copy_short")}</em>}
      {sittingOf(f)?.closed && <em class="tag"><Icon name="lock" />{say("desk.private_short")}</em>}
      {inGroup(f) && <em class="tag">{f.session?.rooms[f.room ?? ""]?.name}</em>}
      <Recorded desk={desk} />
      {!f.fresh && <span>{say("desk.figures_stopped", { time: moment(heardAt / 1000) })}</span>}
    </div>
  );
}

function LinkTrouble({ desk, f }: { desk: Desk; f: Facts }): JSX.Element | null {
  const link = linkShown(desk.live.link.value, f.now);
  if (link.kind === "live") return null;
  return <button type="button" class="fact" onClick={() => desk.show("devices")}><LinkState link={link} brief /></button>;
}

/** That it is recorded, or why it is not though it ought to be. */
function Recorded({ desk }: { desk: Desk }): JSX.Element {
  const link = desk.live.media.link.value;
  useLayoutEffect(() => noteSound(link), [link?.recording]);
  const trouble = recordingTrouble(link);
  const calm = neverHadSound(link);
  return (
    <>
      <RecordingMark on={desk.live.media.recording} />
      {trouble && <em class={calm ? "tag calm" : "tag one"} role={calm ? "status" : "alert"} title={say(trouble.why)}><Icon name="mute" />{say(trouble.short)}</em>}
    </>
  );
}

function Present({ desk, f }: { desk: Desk; f: Facts }): JSX.Element {
  const { present, total, note, quorate } = rollOf(f);
  return (
    <button type="button" class="fact roll" onClick={() => desk.show("people")}>
      <b>{say("desk.present", { count: of(present, total) })}</b>
      {quorate && <span class="ok">✓ {say("desk.quorate")}</span>}
      {quorate === false && <span class="loss">{told(note)}</span>}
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
    </button>
  );
}

function Bell({ desk, f }: { desk: Desk; f: Facts }): JSX.Element {
  const count = unanswered(f).length;
  return (
    <button type="button" class={`fact bell${count > 0 ? " on" : ""}`} aria-label={say("desk.notices_count", { count })} onClick={() => desk.show("notices")}>
      <Icon name="bell" />
      {count > 0 && <b aria-hidden="true">{count}</b>}
    </button>
  );
}
