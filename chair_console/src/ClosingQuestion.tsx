/** Asks before a sitting ends: which one, what it leaves open, and the way to each. */

import type { JSX } from "preact";
import { itemSubject } from "../../hub/client/item-subject.ts";
import { useModal } from "../../hub/client/parts/Dialog.tsx";
import { Key } from "../../hub/client/parts/Key.tsx";
import type { SittingShape } from "../../hub/client/protocol.ts";
import { type Matter, endsSitting, leftOpen, openMatters, whenHeld } from "./closing.ts";
import type { Desk } from "./desk.ts";
import { isLastSitting } from "./facts.ts";
import { say, told } from "./words.ts";

interface Props {
  desk: Desk;
  sitting: SittingShape;
}

export function ClosingQuestion({ desk, sitting }: Props): JSX.Element {
  const dialog = useModal();
  const matters = openMatters(desk.facts.value);
  const last = isLastSitting(desk.facts.value);
  const close = (): void => { desk.opened.value = undefined; };
  const left = told(leftOpen(desk.facts.value, matters));
  const then = matters.some(({ blocks }) => blocks) ? "desk.left.blocked" : last ? "desk.ask_close_session_then" : "desk.ask_close_sitting_then";
  return (
    <dialog ref={dialog} class="dlg closing" aria-labelledby="closing" aria-describedby="closing-then" onCancel={(event) => { event.preventDefault(); close(); }}>
      <h2 id="closing">{say(last ? "desk.ask_close_last" : "desk.ask_close_sitting", { sitting: whenHeld(sitting) })}</h2>
      <p id="closing-then">{sitting.title}<br /><b>{left}.</b> {say(then)}</p>
      {matters.length > 0 && <ol>{matters.map((matter) => <Row key={`${matter.number}${matter.title}`} desk={desk} matter={matter} />)}</ol>}
      <div class="acts">
        <Ends desk={desk} sitting={sitting} matters={matters} />
        <button type="button" class="key" data-safe onClick={close}>{say("desk.left.back")}</button>
      </div>
    </dialog>
  );
}

function Row({ desk, matter }: { desk: Desk; matter: Matter }): JSX.Element {
  const go = (): void => {
    desk.opened.value = undefined;
    if (matter.does) desk.run(matter.does);
  };
  return (
    <li>
      <b>{matter.number}</b>
      <span>{itemSubject(matter.title, desk.facts.value.agenda)}<small>{told(matter.state)}</small></span>
      <Key label={`${told(matter.key)}: ${matter.title}`} onPress={go}>{told(matter.key)}</Key>
    </li>
  );
}

/** The last sitting can end without the session: another may have to be added. */
function Ends({ desk, sitting, matters }: Props & { matters: readonly Matter[] }): JSX.Element {
  const last = isLastSitting(desk.facts.value);
  const off = matters.some(({ blocks }) => blocks) ? say("desk.left.blocked") : undefined;
  const end = async (session: boolean): Promise<void> => {
    desk.opened.value = undefined;
    if (await desk.ask(endsSitting(desk.facts.value, sitting.id)) && session) await desk.ask({ do: "CloseSession" });
  };
  const minuted = matters.filter(({ reminder }) => !reminder).length;
  const anyway = say(last ? "desk.left.close_anyway" : "desk.left.end_anyway", { count: minuted });
  return (
    <>
      <Key danger icon="danger" off={off} onPress={() => void end(last)}>{minuted > 0 ? anyway : say(last ? "desk.close_session" : "desk.close_sitting")}</Key>
      {last && !desk.facts.value.session?.host && <Key off={off} onPress={() => void end(false)}>{say("desk.left.only_sitting")}</Key>}
    </>
  );
}
