/** Nobody has the floor: an item is presented, none is under way, or the sitting has not begun, pauses or is over. */

import type { JSX } from "preact";
import { hour, of } from "../../hub/client/format.ts";
import { stateOf } from "../../hub/client/item-state.ts";
import { HalfDrum } from "../../hub/client/parts/HalfDrum.tsx";
import { postOf } from "../../hub/client/questioning.ts";
import { budget } from "./delay.ts";
import type { Desk } from "./desk.ts";
import { type Facts, isAway, itemOf, nameOf, numberOf, plannedHour, shortName, sittingOf, waitingOf } from "./facts.ts";
import { isQuestioning } from "./questioning.ts";
import { rollOf } from "./room.ts";
import { Head } from "./Stage.tsx";
import { say, told } from "./words.ts";

export function Quiet({ desk }: { desk: Desk }): JSX.Element {
  const f = desk.facts.value;
  switch (desk.phase.value) {
    case "planned": return <Planned f={f} />;
    case "suspended": return <Suspended desk={desk} />;
    case "over":
    case "session_closed": return <Over f={f} />;
    case "item": return <Presented f={f} />;
    default: return <Idle f={f} />;
  }
}

function Figure(props: { label: string; figure: string; rest?: string; note: string }): JSX.Element {
  return (
    <div class="figure">
      <div class="lb">{props.label}</div>
      <div class="fg"><b>{props.figure}</b>{props.rest && <b class="of">{props.rest}</b>}</div>
      <div class="lb">{props.note}</div>
    </div>
  );
}

function Planned({ f }: { f: Facts }): JSX.Element {
  const sitting = sittingOf(f);
  const starts = sitting && plannedHour(sitting.starts);
  const { present, total, note } = rollOf(f);
  return (
    <>
      <Head kind={["desk.not_opened"]} title={sitting?.title ?? ""} />
      <div class="quiet">
        <Figure label={say("desk.checked_in")} figure={String(present)} rest={`/${total}`} note={told(note)} />
        {starts !== undefined && <Figure label={say("desk.opens_at")} figure={starts} note={sitting?.starts.slice(0, 10).split("-").reverse().join("/") ?? ""} />}
      </div>
    </>
  );
}

function Suspended({ desk }: { desk: Desk }): JSX.Element {
  const at = sittingOf(desk.facts.value)?.resumes_at;
  return (
    <>
      <Head kind={["desk.suspended"]} title={sittingOf(desk.facts.value)?.title ?? ""} />
      <div class="break">
        <HalfDrum
          remaining={() => (at === undefined ? null : (at - desk.live.now.value) / 1000)}
          {...(at === undefined ? {} : { resumesAt: hour(at / 1000) })}
        />
      </div>
    </>
  );
}

function Over({ f }: { f: Facts }): JSX.Element {
  const votes = say("desk.votes_declared", { count: f.votes?.order.length ?? 0 });
  const closed = f.session?.stage === "closed";
  const done = f.session?.order.filter((id) => f.session?.sittings[id]?.stage === "closed").length ?? 0;
  return (
    <>
      <Head kind={[closed ? "desk.session_closed" : "desk.all_sittings_over"]} title={shortName(f.session?.name ?? "")} />
      <div class="quiet">
        {f.notes
          ? <Figure label={say("laptop.conclusions")} figure={String(Object.values(f.notes.notes).filter(({ kind }) => kind === "conclusion").length)} note={votes} />
          : <Figure label={say("desk.sittings_held")} figure={String(done)} rest={`/${f.session?.order.length ?? 0}`} note={votes} />}
        <a class="key" href="/office" target="_blank" rel="noopener">{say("desk.to_office")}</a>
        {closed && <a class="key" href="/meetings">{say("desk.choose_meeting")}</a>}
      </div>
    </>
  );
}

function Presented({ f }: { f: Facts }): JSX.Element | null {
  const item = itemOf(f, f.agenda?.under_way);
  if (item === undefined) return null;
  const { used, planned } = budget(item.used, item.started_at, item.minutes, f.now);
  const waiting = waitingOf(f).length;
  return (
    <div class="quiet">
      <Figure label={say("desk.used_minutes")} figure={String(used)} {...(planned > 0 ? { rest: `/${planned}` } : {})} note={say("desk.minutes", { count: planned > 0 ? planned : used })} />
      <div class="about">
        {isQuestioning(f) ? <Respondent f={f} /> : item.presenter && <><div class="lb">{say("desk.presents")}</div><div class="name serif">{item.presenter}</div></>}
        <div class="sub">{waiting > 0 ? say(isQuestioning(f) ? "desk.registered_count" : "desk.waiting", { count: waiting }) : say("desk.nobody_waits")}</div>
      </div>
    </div>
  );
}

/** Whose turn it is to answer, while nobody speaks. */
function Respondent({ f }: { f: Facts }): JSX.Element {
  const holder = f.questioning?.holders[f.questioning.respondent ?? ""];
  return (
    <>
      <div class="lb">{say("desk.respondent")}</div>
      <div class="name serif">{nameOf(f, f.questioning?.respondent)}</div>
      <div class="sub">{holder ? postOf(holder).join(" · ") : ""}</div>
      {holder && isAway(f, holder.person) && <div class="sub"><b>{say("words.absent")}</b></div>}
    </>
  );
}

function Idle({ f }: { f: Facts }): JSX.Element {
  if (f.agenda?.in_groups) return <Head kind={["desk.groups"]} title={say("words.in_groups")} />;
  const next = itemOf(f, f.agenda?.next);
  const { present, total } = rollOf(f);
  const done = Object.values(f.agenda?.items ?? {}).filter((item) => ["done", "rejected"].includes(stateOf(f.agenda, item))).length;
  return (
    <>
      <Head kind={[next ? "desk.next_item" : "desk.no_item_under_way"]} title={next?.title ?? shortName(f.session?.name ?? "")} number={numberOf(f.agenda, next?.id)} whole />
      <div class="quiet">
        <Figure label={say("desk.items_done")} figure={String(done)} rest={`/${Object.values(f.agenda?.items ?? {}).filter(({ handed_out, stage }) => !handed_out && stage !== "dropped").length}`} note={say("desk.present", { count: of(present, total) })} />
      </div>
    </>
  );
}
