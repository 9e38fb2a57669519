/** The whole desk: header, three columns, desk edge, and what opens over them. */

import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { Icon } from "../../hub/client/parts/Icon.tsx";
import { LinkBanner } from "../../hub/client/parts/LinkState.tsx";
import { linkShown } from "../../hub/client/told.ts";
import { past } from "../../hub/client/past.ts";
import { AgendaPanel } from "./AgendaPanel.tsx";
import { AgendaWide } from "./AgendaWide.tsx";
import { goOnWithOneCopy } from "./asking.ts";
import { DocumentList, Reader, reading } from "./body/Documents.tsx";
import { Roster } from "./body/Roster.tsx";
import { BoxPanel } from "./box/BoxPanel.tsx";
import { ChairBanner } from "./ChairBanner.tsx";
import { ClockBanner } from "./ClockBanner.tsx";
import { clockTrouble } from "./clocks.ts";
import type { Desk } from "./desk.ts";
import { Edge } from "./Edge.tsx";
import { Forms } from "./Forms.tsx";
import { HallPanel } from "./HallPanel.tsx";
import { Header } from "./Header.tsx";
import { LossBanner } from "./LossBanner.tsx";
import { countsInBreak, fillsMiddle } from "./middle.ts";
import { remedyFor } from "./only-looks.ts";
import { ReadAloud } from "./ReadAloud.tsx";
import { RightColumn } from "./RightColumn.tsx";
import { SeatPanel } from "./SeatPanel.tsx";
import { Stage, showsFault } from "./Stage.tsx";
import { boxLead } from "./voting-act.ts";
import { Voting } from "./Voting.tsx";
import { type Key, type Phrase, say } from "./words.ts";

export function Screen({ desk }: { desk: Desk }): JSX.Element {
  const phase = desk.phase.value;
  const { ended } = desk.live.link.value;
  if (desk.live.link.value.suspended) return <Apart title={say("desk.ended")} text={say("desk.ended_suspended")} again />;
  if (ended !== undefined) return <Apart title={say("desk.ended")} text={say(endedWord(ended))} again />;
  if (phase === "connecting") return <Apart title={say("desk.connecting")} />;
  if (phase === "hidden") return <Apart title={say("desk.hidden")} text={say("desk.hidden_why")} />;
  return <Desktop desk={desk} />;
}

function endedWord(reason: string): Key {
  return reason === "not_allowed" ? "desk.ended_not_allowed" : reason === "not_signed_in" ? "desk.ended_not_signed_in" : "desk.ended_revoked";
}

function Apart({ title, text, again }: { title: string; text?: string; again?: boolean }): JSX.Element {
  return (
    <main class="alone" aria-busy={text === undefined}>
      <h1 class="serif">{title}</h1>
      {text !== undefined && <p>{text}</p>}
      {again && <p><a class="key" href="/sign-in">{say("desk.sign_in_again")}</a></p>}
    </main>
  );
}

function Desktop({ desk }: { desk: Desk }): JSX.Element {
  const { fresh, session } = desk.facts.value;
  const wide = desk.wide.value;
  const [aside, putAside] = useState(false);
  const clock = past === undefined ? clockTrouble(desk.facts.value, Date.now()) : undefined;
  const loss = fresh ? desk.facts.value.desk?.loss : undefined;
  const told = !loss && clock !== undefined && (clock.asks || !aside);
  const remedy = fresh && !loss && !told ? remedyFor(desk.facts.value, desk.live.welcome.value?.person ?? "") : undefined;
  const unelected = fresh && !loss && !told && !remedy && desk.facts.value.desk?.ahead?.chair_annulled === true;
  return (
    <div class={`desk${fresh ? "" : " stale"}${session?.host ? " hosted" : ""}`}>
      <Header desk={desk} />
      <main class={fresh && !loss && !told && !remedy && !unelected ? "" : "away-too"}>
        {!fresh && <Away desk={desk} />}
        {loss && <LossBanner desk={desk} loss={loss} />}
        {told && <ClockBanner desk={desk} trouble={clock} onClose={() => putAside(true)} />}
        {remedy && <OnlyLooks remedy={remedy} />}
        {unelected && <ChairBanner />}
        <div class="col left">
          <AgendaPanel desk={desk} />
          {session?.host ? <DocumentList desk={desk} /> : fresh && <HallPanel desk={desk} />}
        </div>
        <Middle desk={desk} />
        <RightColumn desk={desk} />
        {wide && <AgendaWide desk={desk} />}
      </main>
      <Edge desk={desk} />
      <Forms desk={desk} />
    </div>
  );
}

function OnlyLooks({ remedy }: { remedy: Phrase }): JSX.Element {
  return (
    <div class="away" role="status">
      <Icon name="lock" />
      <div><b>{say("desk.only_looks")}</b> <span>{say(...remedy)}</span></div>
    </div>
  );
}

function Middle({ desk }: { desk: Desk }): JSX.Element {
  const f = desk.facts.value;
  const phase = desk.phase.value;
  const lead = boxLead(f, phase);
  const People = f.session?.host ? Roster : SeatPanel;
  // Each step of a vote brings the stage back.
  useEffect(() => { reading.value = undefined; }, [f.vote?.id, f.vote?.stage]);
  if (reading.value) return <div class="col middle"><Reader {...reading.value} /><Roster desk={desk} /></div>;
  const announces = phase === "declared" || (phase === "annulled" && f.vote?.declared_at !== undefined && !lead && !fillsMiddle(f, phase));
  return (
    <div class="col middle">
      {countsInBreak(f, phase) ? <Voting desk={desk} /> : <Stage desk={desk} />}
      {lead && f.vote && <BoxPanel desk={desk} vote={f.vote} lead={lead} />}
      {announces && !f.session?.host ? <ReadAloud f={f} /> : !lead && !fillsMiddle(f, phase) && !showsFault(f, phase) && <People desk={desk} />}
    </div>
  );
}

function Away({ desk }: { desk: Desk }): JSX.Element | null {
  const link = linkShown(desk.live.link.value, desk.facts.value.now);
  if (!("since" in link)) return null;
  return (
    <LinkBanner
      link={link} attempt={Math.max(1, desk.live.link.value.attempt)}
      act={link.kind === "copy_missing" && desk.facts.value.may("GoOnWithOneCopy")
        && <button type="button" class="key" onClick={() => desk.run(goOnWithOneCopy())}>{say("desk.one_copy_go_on")}</button>}
    >
      {link.kind === "lost" ? say("desk.away") : undefined}
    </LinkBanner>
  );
}
