/** The desk edge: other acts, break and undo on the left, the reason and the gold key on the right. No key ever moves. */

import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { DeskEdge } from "../../hub/client/parts/DeskEdge.tsx";
import { GoldKey } from "../../hub/client/parts/GoldKey.tsx";
import { Key, UndoKey } from "../../hub/client/parts/Key.tsx";
import { explain } from "../../hub/client/why.ts";
import { type NextAct, DUE } from "./act.ts";
import type { Desk } from "./desk.ts";
import { isStep } from "./guidance.ts";
import { nextAct } from "./next-act.ts";
import { OtherActs } from "./OtherActs.tsx";
import { forChair } from "./room.ts";
import { type Slot, breakSlot, undoable } from "./slots.ts";
import { undoWords } from "./undoing.ts";
import { type Phrase, say, told } from "./words.ts";

/** A dashed key that was pressed, and why it rests. */
interface Resting { readonly label: Phrase; readonly off: Phrase }
type Press = (slot: Slot) => void;

const RESTING_MS = 6000;
/** More letters than these are set smaller. */
const SHORT = { reason: 56, label: 21, title: 42 } as const;

/** Why a key rests is said for a while, and no longer than the moment lasts. */
function usePress(desk: Desk, act: string | undefined): readonly [Resting | undefined, Press] {
  const [said, tell] = useState<(Resting & { readonly moment: string }) | undefined>(undefined);
  const moment = [act, desk.phase.value, desk.answer.value, desk.facts.value.desk?.undo?.number].join();
  useEffect(() => {
    const timer = setTimeout(() => tell(undefined), RESTING_MS);
    return () => clearTimeout(timer);
  }, [said]);
  useEffect(() => tell((was) => (was?.moment === moment ? was : undefined)), [moment]);
  return [said?.moment === moment ? said : undefined, (slot) => ("off" in slot ? tell({ ...slot, moment }) : desk.run(slot.does))];
}

function reasonOf(desk: Desk, next: NextAct | undefined, resting: Resting | undefined): { small: JSX.Element | string | undefined; bold: string } {
  const answer = desk.answer.value;
  const asked = desk.phase.value === "interrupted";
  if (resting) return { small: told(resting.label), bold: told(resting.off) };
  if (answer !== undefined) return { small: <span class="refused">{say("desk.not_done")}</span>, bold: answer };
  const small: Phrase | undefined = desk.undone.value ? ["desk.undone"] : next?.small ?? (asked ? DUE : undefined);
  return {
    small: small && told(small),
    bold: told(next?.bold ?? [asked ? "desk.interrupted_choose" : "desk.nothing_needed"]),
  };
}

export function Edge({ desk }: { desk: Desk }): JSX.Element {
  const f = desk.facts.value;
  const next = nextAct(f);
  const [resting, press] = usePress(desk, next?.act);
  const { small, bold } = reasonOf(desk, next, resting);
  const acts = (
    <>
      <OtherActs desk={desk} />
      <Break slot={breakSlot(f)} press={press} />
      <Undo desk={desk} />
    </>
  );
  const gold = <><Aside desk={desk} next={next} />{next && <Gold desk={desk} next={next} />}</>;
  return <DeskEdge acts={acts} small={small} bold={bold.length > SHORT.reason ? <span class="wordy">{bold}</span> : bold} gold={gold} />;
}

function Gold({ desk, next }: { desk: Desk; next: NextAct }): JSX.Element {
  const label = told(next.label);
  const why = next.reason === undefined ? "" : told(next.reason);
  const explained = next.why && explain(next.why, desk.facts.value.session?.citations);
  const reason = !next.others ? why : told(forChair(desk.facts.value, why === "" || label.length > SHORT.title ? undefined : why));
  return (
    <GoldKey
      mode={next.mode} act={next.act} label={label} enter long={label.length > SHORT.label}
      {...(label.length > SHORT.title ? { title: label } : {})}
      {...(reason === "" ? {} : { reason })}
      {...(next.icon === undefined ? {} : { icon: next.icon })}
      {...(next.number === undefined ? {} : { number: next.number })}
      {...(explained === undefined ? {} : { onWhy: () => desk.tellWhy(explained) })}
      onAct={() => next.does && desk.run(next.does)}
    />
  );
}

function Break({ slot, press }: { slot: Slot; press: Press }): JSX.Element {
  return <Key icon="cup" class="rest" off={"off" in slot ? "" : undefined} onPress={() => press(slot)} onWhy={() => press(slot)}>{told(slot.label)}</Key>;
}

function Undo({ desk }: { desk: Desk }): JSX.Element | null {
  const f = desk.facts.value;
  if (f.desk?.undo === undefined) return null;
  const now = desk.live.now.value;
  const undo = undoable({ ...f, now });
  if (undo === undefined) return null;
  return <UndoKey what={told(undoWords(f, undo))} remaining={() => (undo.until - now) / 1000} onUndo={() => desk.run({ command: { do: "Undo", number: undo.number } })} />;
}

/** Beside the gold key: the rule behind a refusal, or putting a suggestion aside. */
function Aside({ desk, next }: { desk: Desk; next: NextAct | undefined }): JSX.Element | null {
  const why = desk.answerWhy.value;
  if (why !== undefined) return <Key key="why" class="aside" onPress={() => desk.tellWhy(why)}>{say("words.why")}</Key>;
  if (next === undefined || !isStep(next.act) || next.others) return null;
  return <Key key={next.act} class="aside" onPress={() => desk.passOver(next.act)}>{say("desk.step_dismiss")}</Key>;
}
