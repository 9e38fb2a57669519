/** The figures of a count in the middle of the desk: a column for each person, and what is entered stays covered. */

import type { JSX, TargetedKeyboardEvent } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { hour, of } from "../../hub/client/format.ts";
import { Icon } from "../../hub/client/parts/Icon.tsx";
import { Key } from "../../hub/client/parts/Key.tsx";
import type { VotePart } from "../../hub/client/protocol.ts";
import { figureWord } from "../../hub/client/sheet-words.ts";
import { type Counter, countWhole, counterAt, handIn, stepBack, write } from "./counter.ts";
import { HANDS, askedFor, figuresOf, isRequired, sumOf, untyped } from "./counting.ts";
import type { Desk } from "./desk.ts";
import { type Facts, nameOf } from "./facts.ts";
import { HandsAfar } from "./HandsAfar.tsx";
import { say } from "./words.ts";

/** Whose column it is, when they handed it in, and whether they are typing in it now. */
interface Column { readonly person: string | undefined; readonly at: number | undefined; readonly typing: Counter | undefined }

function columnsOf(vote: VotePart): readonly Column[] {
  const counter = counterAt(vote);
  const people = [...new Set([...vote.count?.by ?? [], counter?.person])];
  return (vote.form === "hands" ? [0] : [0, 1]).map((place) => ({
    person: people[place], at: vote.count?.at[place], typing: people[place] === counter?.person ? counter : undefined,
  }));
}

export function CountStage({ desk, vote }: { desk: Desk; vote: VotePart }): JSX.Element {
  const counter = counterAt(vote);
  const columns = columnsOf(vote);
  const form = useRef<HTMLFormElement>(null);
  const [refused, submit] = useHandingIn(desk, vote);
  const covered = desk.opened.value !== undefined;
  useEffect(() => { if (!covered) form.current?.querySelector("input")?.focus(); }, [counter?.proof, covered]);
  return (
    <form class="count" ref={form} onSubmit={submit} onKeyDown={toNextField}>
      <div class="scrolls" tabIndex={0} role="region" aria-label={say("desk.count_record")}>
        <table>
          <Heads f={desk.facts.value} columns={columns} />
          <tbody>{askedFor(vote).map((name) => <Row key={name} vote={vote} name={name} columns={columns} />)}</tbody>
          <Sums vote={vote} columns={columns} />
        </table>
        <HandsAfar f={desk.facts.value} vote={vote} whole={counter?.whole === true} onWhole={counter && countWhole} />
      </div>
      {refused && <p class="foot note loss" role="alert">{refused}</p>}
      {desk.facts.value.fresh && desk.facts.value.may("EnterFigures") && <Keys desk={desk} vote={vote} />}
    </form>
  );
}

const STEPPING_BACK_MS = 3000;

/** Whoever types figures presses Enter in a rhythm: one too many must not press the chair's gold key. */
function holdEnter(): () => void {
  const hold = (event: KeyboardEvent): void => {
    if (event.key === "Enter" && event.target === document.body) event.stopImmediatePropagation();
  };
  addEventListener("keydown", hold, true);
  return () => removeEventListener("keydown", hold, true);
}

function useHandingIn(desk: Desk, vote: VotePart): [string | undefined, (event: Event) => void] {
  const counter = counterAt(vote);
  const busy = useRef(false);
  // A refusal names figures: it goes with whoever typed them.
  const [refused, refuse] = useState<{ proof: string; text: string } | undefined>(undefined);
  const submit = async (who: Counter): Promise<void> => {
    busy.current = true;
    const release = holdEnter();
    const refusal = await handIn(vote, who, figuresOf(vote, who.typed));
    busy.current = false;
    setTimeout(release, STEPPING_BACK_MS);
    const expired = refusal?.reason === "doors.form_expired";
    refuse(refusal && { proof: who.proof, text: expired ? say("desk.counter_again") : refusal.text });
    if (expired) desk.run({ open: { is: "count" } });
  };
  return [refused?.proof === counter?.proof ? refused?.text : undefined, (event) => {
    event.preventDefault();
    if (counter && !busy.current) void submit(counter);
  }];
}

/** Enter goes down the column, as on a calculator's keypad, and ends on the key that hands in. */
function toNextField(event: TargetedKeyboardEvent<HTMLFormElement>): void {
  if (event.key !== "Enter" || !(event.target instanceof HTMLInputElement)) return;
  event.preventDefault();
  const stops = [...event.currentTarget.querySelectorAll<HTMLElement>("table input, [type=submit]")];
  stops[stops.indexOf(event.target) + 1]?.focus();
}

function Heads({ f, columns }: { f: Facts; columns: readonly Column[] }): JSX.Element {
  const twice = columns.length > 1;
  return (
    <thead>
      <tr>
        <th scope="col"><b>{say(twice ? "desk.count_record" : "desk.count_hands")}</b><small>{say(twice ? "desk.count_apart" : "desk.second_person_then")}</small></th>
        {columns.map(({ person, at, typing }, place) => (
          <th scope="col" key={place}>
            <b>{say(place === 0 ? "desk.count_first" : "desk.count_second")}</b>
            <small>{nameOf(f, person) || "–"}</small>
            <small>{typing ? say("desk.count_typing") : at === undefined ? say("desk.count_not_yet") : say("desk.count_done_at", { time: hour(at / 1000) })}</small>
          </th>
        ))}
        <td />
      </tr>
    </thead>
  );
}

/** What a figure counts, and on a sheet for whom. */
function labelOf(vote: VotePart, name: string): { readonly whom: string; readonly what: string } {
  const [what = "", row] = name.split("-");
  const choice = HANDS.find((one) => one === what);
  const line = vote.sheet?.lines[Number(row)];
  return { whom: line ? `${Number(row) + 1}. ${line.name}` : "", what: choice ? say(`desk.count.${choice}`) : figureWord(what) };
}

function Row({ vote, name, columns }: { vote: VotePart; name: string; columns: readonly Column[] }): JSX.Element {
  const { whom, what } = labelOf(vote, name);
  const differs = vote.count?.differing.includes(name) === true;
  const field = ({ typed }: Counter): JSX.Element => (
    <input
      required={isRequired(name)} inputMode="numeric" autocomplete="off" maxLength={4} aria-label={whom ? `${whom}: ${what}` : what} value={typed[name] ?? ""}
      onInput={(event) => write({ ...typed, [name]: event.currentTarget.value.replace(/\D/gu, "") })}
    />
  );
  return (
    <tr class={differs ? "differs" : ""}>
      <th scope="row">{whom && <small><b>{whom}</b></small>}{what}</th>
      {columns.map(({ at, typing }, place) => (
        <td key={place}>{typing ? field(typing) : <span class="covered">{at === undefined ? "–" : say("desk.count_covered")}</span>}</td>
      ))}
      <td>{differs && say("desk.count_differs")}</td>
    </tr>
  );
}

function Sums({ vote, columns }: { vote: VotePart; columns: readonly Column[] }): JSX.Element | null {
  const counter = counterAt(vote);
  const added = counter && sumOf(vote, counter.typed);
  if (added === undefined) return null;
  const due = counter?.whole ? vote.present : added.whole;
  const rest = due - added.sum;
  return (
    <tfoot>
      <tr>
        <th scope="row">{say(vote.form === "hands" ? "desk.count_sum_present" : "desk.count_sum")}</th>
        {columns.map(({ at, typing }, place) => <td key={place}>{typing ? <b>{of(added.sum, due)}</b> : at !== undefined && say("desk.count_fits")}</td>)}
        <td>{rest !== 0 && say(rest > 0 ? "desk.count_rest" : "desk.count_over", { count: Math.abs(rest) })}</td>
      </tr>
    </tfoot>
  );
}

function Keys({ desk, vote }: { desk: Desk; vote: VotePart }): JSX.Element {
  const counter = counterAt(vote);
  const another = (): void => {
    stepBack();
    desk.run({ open: { is: "count" } });
  };
  if (counter === undefined) return <div class="foot"><Key key="up" icon="people" onPress={another}>{say("desk.counter_step_up")}</Key></div>;
  const second = vote.count?.by.some((one) => one !== counter.person);
  return (
    <div class="foot">
      <Key icon="people" onPress={another}>{say("desk.count_another")}</Key>
      <Key icon="close" onPress={() => write({})}>{say("desk.count_clear")}</Key>
      <button type="submit" class={untyped(vote, counter.typed).length > 0 ? "key off" : "key"}>
        <Icon name="done" />{say(second ? "desk.count_compare" : "desk.count_hand_in")}
      </button>
    </div>
  );
}
