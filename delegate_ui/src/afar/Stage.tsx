/** The picture, what has to be said under it, and the band with name and clock. */

import type { ComponentChildren, JSX } from "preact";
import { text } from "../../../hub/client/catalogue.ts";
import { speechLeft, stillWord } from "../../../hub/client/figures.ts";
import { moment } from "../../../hub/client/format.ts";
import { say as hybrid } from "../../../hub/client/media/words.ts";
import { DrumClock } from "../../../hub/client/parts/DrumClock.tsx";
import type { SpeechShape } from "../../../hub/client/protocol.ts";
import { SpeechClock } from "../Floor.tsx";
import { Proceeding } from "../NowPanel.tsx";
import { nameOf, speaksAs } from "../people.ts";
import { say } from "../words.ts";
import type { Afar, AfarProps } from "./afar.ts";
import { captionOf, dotted, origin, ownParty } from "./places.ts";
import { calledHint } from "./state.ts";
import { OwnTile, Tiles } from "./Tiles.tsx";

/** After so long the desk offers to call the next. */
const CALL_MS = 15_000;

export function Stage({ afar, grid, paged }: AfarProps & { grid: boolean; paged: boolean }): JSX.Element | null {
  const { is } = afar.state.value;
  const pictured = afar.facts.value.moment === "open" && is !== "outside";
  const sentOut = is === "waiting" && afar.tablet.live.parts.own.value?.sent_out !== undefined;
  if (!pictured && is !== "waiting") return paged ? null : <div class="pn af-stage"><Proceeding tablet={afar.tablet} /></div>;
  return (
    <div class="pn af-stage">
      {is === "waiting" ? <div class="af-tiles"><OwnTile afar={afar} bare /></div> : <Tiles afar={afar} grid={grid} />}
      {(!paged || sentOut) && <Notice afar={afar} />}
      {is === "waiting" ? <LobbyBand afar={afar} /> : <SpeakerBand afar={afar} />}
    </div>
  );
}

function Sheet({ title, hint, children }: { title: string; hint?: string; children?: ComponentChildren }): JSX.Element {
  return <div class="af-sheet">{children}<div><h2>{title}</h2>{hint && <p>{hint}</p>}</div></div>;
}

function doorHint({ tablet, facts }: Afar): string {
  const reason = tablet.live.parts.own.value?.sent_out;
  if (reason === undefined) return say(facts.value.role === "watcher" ? "tablet.afar.door_hint_watcher" : "tablet.afar.door_hint");
  return [say("tablet.afar.sent_out"), reason && say("tablet.reason", { reason })].filter(Boolean).join(" ");
}

function Notice({ afar }: AfarProps): JSX.Element | null {
  const { live, joining } = afar.tablet;
  const { is } = afar.state.value;
  const { speech, voice } = afar.facts.value;
  const stopped = afar.spared.value[1];
  if (is === "waiting") return <Sheet title={say("tablet.afar.door")} hint={doorHint(afar)} />;
  if (is === "called" && speech) {
    const since = voice?.state === "called" ? voice.since : speech.started_at;
    return (
      <Sheet title={say("tablet.afar.called")} hint={say(calledHint(speech))}>
        <DrumClock times="vote" size={6} total={CALL_MS} label={say("tablet.afar.called_clock")} remaining={() => Math.max(0, CALL_MS - (live.now.value - since) / 1000)} />
      </Sheet>
    );
  }
  if (stopped !== undefined) return <Sheet title={say("tablet.afar.weak")} hint={say("tablet.afar.weak_hint", { time: moment(stopped / 1000) })} />;
  return joining.sparing.byHand.value ? <Sheet title={hybrid("hybrid.spares_hand")} /> : null;
}

function Band({ name, note, mine, children }: { name: string; note: string; mine?: boolean; children?: ComponentChildren }): JSX.Element {
  return <div class={mine ? "af-band me" : "af-band"}><div><b class="serif">{name}</b><small>{note}</small></div>{children}</div>;
}

function LobbyBand({ afar }: AfarProps): JSX.Element {
  const { live } = afar.tablet;
  const { wait, others = 0 } = live.media.inLobby.value ?? {};
  const since = wait ? say("tablet.afar.door_since", { time: moment(wait.since / 1000) }) : "";
  return <Band name={captionOf(live, ownParty(live)).name} note={dotted(since, others > 0 && say("tablet.afar.door_others", { count: others }))} />;
}

function SpeakerBand({ afar }: AfarProps): JSX.Element | null {
  const { live } = afar.tablet;
  const { people, floor, session } = live.parts;
  const speech = floor.value?.speech;
  if (speech === undefined) {
    const here = session.value?.rooms[live.welcome.value?.room ?? "hall"];
    const chair = (session.value?.rooms[here?.joins ?? ""] ?? here)?.presiding;
    return chair === undefined ? null : <Band name={nameOf(people.value, chair)} note={say("tablet.afar.presides")} />;
  }
  const note = dotted(speech.kind !== "discussion" && say(speaksAs(speech)), origin(live, speech.person));
  return <Band name={nameOf(people.value, speech.person)} note={note} mine={afar.facts.value.speech !== undefined}><Clock afar={afar} speech={speech} /></Band>;
}

export function Clock({ afar, speech }: AfarProps & { speech: SpeechShape }): JSX.Element {
  const left = speechLeft(speech, afar.tablet.live.now.value);
  const note = speech.ends_at === undefined ? text(stillWord(speech)) : say(left > 0 ? "tablet.afar.left" : "tablet.afar.over");
  return <SpeechClock tablet={afar.tablet} speech={speech} size={12} note={note} />;
}
