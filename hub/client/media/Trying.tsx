/** Seeing how loud it is before a microphone, and saying where a room's sound comes from. */

import type { ReadonlySignal } from "@preact/signals";
import type { JSX } from "preact";
import type { Devices, Sound } from "./devices.ts";
import { say } from "./words.ts";

/** Per cent of the meter; as in devices.css. */
const BAR = 5;

interface MeterProps { devices: { readonly level: ReadonlySignal<number> }; label?: string; big?: boolean }

export function Meter({ devices, label = say("hybrid.level"), big }: MeterProps): JSX.Element {
  const level = Math.round(devices.level.value * 100);
  return (
    <span class={big ? "level-bars tall" : "level-bars"}>
      <meter min={0} max={100} value={level} aria-label={label} />
      <i style={{ width: `${level - (level % BAR)}%` }} />
    </span>
  );
}

const OF_A_ROOM = ["mixer", "room"] as const satisfies readonly Sound[];

/** Where a room's sound comes from, and what that asks of whoever operates it so that nobody hears an echo. */
export function SoundChoice({ devices }: { devices: Devices }): JSX.Element {
  const sound = devices.sound.value === "mixer" ? "mixer" : "room";
  return (
    <label class="inp"><span>{say("hybrid.sound")}</span>
      <select value={sound} onChange={(event) => devices.hear(event.currentTarget.value === "mixer" ? "mixer" : "room")}>
        {OF_A_ROOM.map((one) => <option key={one} value={one}>{say(`hybrid.sound_${one}`)}</option>)}
      </select>
      <small>{say(`hybrid.echo_${sound}`)}</small>
    </label>
  );
}
