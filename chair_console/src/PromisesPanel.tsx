/** The promises put on record so far, newest first; a wrong one is put otherwise or taken off, with the reason. */

import type { JSX } from "preact";
import { dated } from "../../hub/client/format.ts";
import { Icon } from "../../hub/client/parts/Icon.tsx";
import { Key } from "../../hub/client/parts/Key.tsx";
import { Menu, type MenuAct } from "../../hub/client/parts/Menu.tsx";
import { dueWords } from "../../hub/client/promises.ts";
import type { PromiseShape } from "../../hub/client/protocol.ts";
import { withdrawPromise } from "./asking.ts";
import type { Desk } from "./desk.ts";
import { nameOf, sittingOf } from "./facts.ts";
import { Side } from "./Side.tsx";
import { offWhileStale } from "./why-not.ts";
import { say } from "./words.ts";

export function PromisesPanel({ desk }: { desk: Desk }): JSX.Element {
  const { questions } = desk.facts.value;
  const list = [...(questions?.promises_order ?? [])].reverse().flatMap((id) => questions?.promises[id] ?? []);
  return (
    <Side desk={desk} title={say("desk.promises")} note={String(list.filter(({ withdrawn }) => withdrawn === undefined).length)}>
      <ol class="rows" tabIndex={0}>
        {list.map((promise) => <PromiseRow key={promise.id} desk={desk} promise={promise} />)}
        {list.length === 0 && <li class="empty">{say("desk.no_promises")}</li>}
      </ol>
    </Side>
  );
}

function PromiseRow({ desk, promise }: { desk: Desk; promise: PromiseShape }): JSX.Element {
  const f = desk.facts.value;
  const off = promise.withdrawn !== undefined;
  const acts: MenuAct[] = [
    { id: "reword", label: say("desk.reword_promise"), icon: "page", onAct: () => desk.run({ open: { is: "promise", answer: promise.answer, saidAt: promise.said_at, before: promise } }) },
    { id: "withdraw", label: say("desk.withdraw_promise"), icon: "close", danger: true, onAct: () => desk.run(withdrawPromise(promise)) },
  ];
  return (
    <li class="notice">
      <span class="ld"><Icon name={off ? "close" : "done"} /></span>
      <div>
        <div class="nm">{promise.body}</div>
        <div class="mt">
          {[nameOf(f, promise.person), dated(promise.said_at / 1000), dueWords(promise)].join(" · ")}
        </div>
        <p>{off ? <s>{promise.text}</s> : promise.text}</p>
        {promise.private && <p class="mt"><b>{say("desk.private_short")}</b></p>}
        {!off && <div class="showing"><Showing desk={desk} promise={promise} /></div>}
        {off && <p class="mt">{say("desk.promise_withdrawn", { reason: promise.withdrawn ?? "" })}</p>}
      </div>
      <span class="tl">{f.fresh && !off && f.may("RewordPromise") && <Menu look="bare" acts={acts} label={say("words.other_acts_with", { name: promise.body })} />}</span>
    </li>
  );
}

/** On the stage: the item's promises that wait for the chair or are on the wall, or else its latest. */
export function PromisesAtHand({ desk }: { desk: Desk }): JSX.Element | null {
  const { questions, questioning, agenda } = desk.facts.value;
  const ofItem = [...(questions?.promises_order ?? [])].reverse().flatMap((id) => questions?.promises[id] ?? [])
    .filter(({ item, withdrawn }) => item === agenda?.under_way && withdrawn === undefined);
  const list = ofItem.filter(({ id }, place) => place === 0 || (questioning?.promises?.[id]?.on_wall ?? true));
  if (list.length === 0) return null;
  return (
    <ol class="promised" tabIndex={0} aria-label={say("desk.promises")}>
      {list.map((promise) => (
        <li key={promise.id}>
          <p><b>{say("desk.promises")} · {promise.body} · {dueWords(promise)}</b><br />{promise.text}</p>
          <div class="showing"><Showing desk={desk} promise={promise} /></div>
        </li>
      ))}
    </ol>
  );
}

/** The chair's keys; everybody else at the desk reads whether the room sees the promise. */
function Showing({ desk, promise }: { desk: Desk; promise: PromiseShape }): JSX.Element {
  const f = desk.facts.value;
  const shown = f.questioning?.promises?.[promise.id];
  if (promise.private && !sittingOf(f)?.closed) return <span>{say("desk.promise_stays_closed")}</span>;
  if (!f.may("ShowPromise")) return <span>{say(shown ? "desk.promise_shown" : "desk.promise_waits")}</span>;
  const off = offWhileStale(desk);
  const show = (shown: boolean): void => desk.run({ command: { do: "ShowPromise", promise: promise.id, shown } });
  return (
    <>
      {!shown?.on_wall && <Key {...off} icon="screen" onPress={() => show(true)}>{say(shown ? "desk.show_promise_again" : "desk.show_promise")}</Key>}
      {shown && <Key {...off} icon="close" onPress={() => show(false)}>{say("desk.hide_promise")}</Key>}
    </>
  );
}
