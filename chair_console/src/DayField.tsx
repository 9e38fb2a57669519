/** A day, typed day first. A browser's own date field puts the month first wherever it speaks English. */

import type { JSX } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { day } from "../../hub/client/questioning.ts";
import { isoDay } from "./days.ts";
import { say } from "./words.ts";

interface DayProps { word: string; value: string; required?: boolean; onDay: (iso: string) => void }

export function DayField({ word, value, required, onDay }: DayProps): JSX.Element {
  const [typed, setTyped] = useState("");
  const input = useRef<HTMLInputElement>(null);
  // The form may set another day while the field stays on the screen.
  const shown = (isoDay(typed) ?? typed.trim()) === value ? typed : isoDay(value) ? day(value) : value;
  useLayoutEffect(() => input.current?.setCustomValidity(isoDay(shown) === undefined && shown.trim() !== "" ? say("desk.day_first") : ""), [shown]);
  const read = ({ currentTarget: field }: { currentTarget: HTMLInputElement }): void => {
    const iso = isoDay(field.value);
    setTyped(field.value);
    onDay(iso ?? field.value.trim());
  };
  return <label class="inp"><span>{word}</span><input ref={input} type="text" placeholder="dd/mm/yyyy" data-chars={14} autocomplete="off" required={required === true} value={shown} onInput={read} /></label>;
}
