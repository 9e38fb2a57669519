/** Who waits to speak, in the order of calling, with what can be done for each; who was passed over; the keys of the list. */

import type { JSX } from "preact";
import { Icon } from "../../hub/client/parts/Icon.tsx";
import { Key } from "../../hub/client/parts/Key.tsx";
import { Menu, type MenuAct } from "../../hub/client/parts/Menu.tsx";
import { PersonLine, QueueRow } from "../../hub/client/parts/Rows.tsx";
import type { QueueShape } from "../../hub/client/protocol.ts";
import { type Desk, NOT_SPOKEN } from "./desk.ts";
import { type Facts, nameOf, queueOf, sittingOf, waitingOf } from "./facts.ts";
import { type RowAct, queueFacts, rowActs, skippedActs, spokenWords } from "./queue.ts";
import { shortGroup } from "./lists.ts";
import { changePlace } from "./person-acts.ts";
import { roomOf } from "./hearing.ts";
import { Side } from "./Side.tsx";
import { offBecause, offWhileStale } from "./why-not.ts";
import { notHeard } from "./room.ts";
import { VoterQuestions } from "./VoterQuestions.tsx";
import { say, told } from "./words.ts";

const menu = (desk: Desk, acts: readonly RowAct[]): MenuAct[] =>
  acts.map(({ id, label, icon, danger, does }) => ({ id, label: told(label), icon, ...(danger ? { danger } : {}), onAct: () => desk.run(does) }));

export function QueuePanel({ desk }: { desk: Desk }): JSX.Element {
  const f = desk.facts.value;
  const queue = waitingOf(f);
  const acts = (request: QueueShape): RowAct[] => [...rowActs(f, request), ...changePlace(f, request.person)];
  return (
    <Side desk={desk} title={say("desk.queue")} note={String(queue.length)} head={<QueueMenu desk={desk} f={f} />} foot={listKeys(desk, f)}>
      <div class="rows" tabIndex={0} role="group">
        <ol class="queue">
          {queue.map((request, index) => (
            <QueueRow
              key={request.id} place={index + 1} name={nameOf(f, request.person)} facts={queueFacts(f, request).map(told)}
              afar={request.remote ? roomOf(f, request.person) : undefined} debate={request.kind === "debate"} first={index === 0}
              {...(f.fresh && acts(request).length > 0 ? { acts: menu(desk, acts(request)) } : {})}
            />
          ))}
        </ol>
        {queue.length === 0 && <p class="empty">{say(f.floor?.registration ? "desk.nobody_waits" : "desk.registration_closed")}</p>}
        <OpenRegistration desk={desk} f={f} />
        <VoterQuestions desk={desk} />
        <NotThere desk={desk} f={f} />
        <Skipped desk={desk} f={f} />
      </div>
    </Side>
  );
}

/** The keys of the list keep their places before the opening and in a break. */
function resting(desk: Desk, f: Facts): ReturnType<typeof offWhileStale> {
  const stage = sittingOf(f)?.stage;
  if (!f.fresh || stage === "open") return offWhileStale(desk);
  return offBecause(desk, stage === "suspended" ? "sitting_suspended" : "no_sitting_open");
}

export function QueueMenu({ desk, f }: { desk: Desk; f: Facts }): JSX.Element {
  const count = notHeard(f);
  const acts: (MenuAct | false)[] = [
    { id: "find", icon: "search", label: say("desk.find_person"), onAct: () => desk.show("people") },
    f.fresh && f.floor?.registration === true && f.may("CloseRegistration") && {
      id: "close", icon: "lock", label: say("words.lock_requests"), onAct: () => desk.run({ command: { do: "CloseRegistration" } }),
    },
    count > 0 && { id: "silent", icon: "people", label: say("desk.not_heard_yet", { count }), onAct: () => desk.show("people", NOT_SPOKEN) },
  ];
  return <Menu look="bare" label={say("desk.acts_with", { title: say("desk.queue") })} acts={acts.filter((act) => act !== false)} />;
}

function OpenRegistration({ desk, f }: { desk: Desk; f: Facts }): JSX.Element | null {
  if (f.floor?.registration || !f.may("OpenRegistration")) return null;
  return <div class="part"><Key {...resting(desk, f)} onPress={() => desk.run({ command: { do: "OpenRegistration" } })}>{say("desk.open_registration")}</Key></div>;
}

/** They can't be called, so they have no number; their place is theirs again once the sitting is public. */
function NotThere({ desk, f }: { desk: Desk; f: Facts }): JSX.Element {
  return (
    <ol>
      {queueOf(f).filter((request) => !waitingOf(f).includes(request)).map((request) => {
        const name = nameOf(f, request.person);
        const acts = rowActs(f, request).filter(({ id }) => id === "skip" || id === "reject");
        const trail = f.fresh && acts.length > 0 && <Menu look="bare" label={say("words.other_acts_with", { name })} acts={menu(desk, acts)} />;
        return <PersonLine key={request.id} lead={<Icon name={request.shut_out ? "lock" : "leave"} />} name={name} facts={[say(request.shut_out ? "desk.shut_out" : "words.absent"), say("desk.keeps_place")]} trail={trail} />;
      })}
    </ol>
  );
}

function Skipped({ desk, f }: { desk: Desk; f: Facts }): JSX.Element | null {
  const skipped = Object.values(f.desk?.skipped ?? {});
  if (skipped.length === 0) return null;
  return (
    <>
      <div class="ph"><h2>{say("desk.skipped")} <small>{say("words.delegates", { count: skipped.length })}</small></h2></div>
      <ol>
        {skipped.map((request) => {
          const name = nameOf(f, request.person);
          return (
            <PersonLine
              key={request.id} name={name} facts={[told(shortGroup(f, request.person)), told(spokenWords(f.desk?.speaking[request.person]))]}
              trail={f.fresh && skippedActs(f, request).length > 0 && <Menu look="bare" label={say("words.other_acts_with", { name })} acts={menu(desk, skippedActs(f, request))} />}
            />
          );
        })}
      </ol>
    </>
  );
}

function listKeys(desk: Desk, f: Facts): JSX.Element | undefined {
  const debate = f.floor?.debate ? "CloseDebate" : "OpenDebate";
  if (!([debate, "GiveFloorTo"] as const).some(f.may)) return undefined;
  const off = resting(desk, f);
  return (
    <>
      {f.may(debate) && <Key {...off} onPress={() => desk.run({ command: { do: debate } })}>{say(f.floor?.debate ? "desk.close_debate" : "words.open_debate")}</Key>}
      {f.may("GiveFloorTo") && <Key {...off} onPress={() => desk.run({ open: { is: "explain" } })}>{say("words.call_explanation")}</Key>}
    </>
  );
}
