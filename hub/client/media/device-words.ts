/** Devices in words: their names, what is wrong, and the cure. */

import enDevices from "../../catalogue/en/devices.json" with { type: "json" };
import viDevices from "../../catalogue/vi/devices.json" with { type: "json" };
import { catalogue } from "../catalogue.ts";
import { type Choice, type DeviceKind, type InputKind, type Loss, type Notice, SYSTEM, type Trouble } from "./device-list.ts";

export const say = catalogue(viDevices, enDevices);

/** Without the USB numbers that Chromium appends. */
export function deviceName(kind: DeviceKind, choice: Choice | undefined): string {
  if (choice?.id === SYSTEM) return say(`devices.system.${kind}`);
  return choice?.label.replace(/ \([\da-f]{4}:[\da-f]{4}\)$/, "") || say(`devices.kind.${kind}`);
}

export function troubleWords(kind: InputKind, trouble: Trouble): { what: string; cure: string } {
  const device = say(`devices.kind.${kind}`).toLowerCase();
  return { what: say(`devices.trouble.${trouble}`, { device }), cure: say(`devices.cure.${trouble}`, { device }) };
}

export function noticeText({ kind, lost, now }: Notice): string {
  const device = say(`devices.kind.${kind}`).toLowerCase();
  const loss = lost && say(`devices.lost.${lost.why}`, { device, name: deviceName(kind, lost.device) });
  return [loss, now && say(lost ? "devices.now" : "devices.found", { device, name: deviceName(kind, now) })].filter(Boolean).join(" ");
}

/** What to do after a loss. "Close that program" follows only where a program has been named. */
export function cureAfter(kind: InputKind, lost: Loss | undefined, trouble: Trouble): string {
  const { what, cure } = troubleWords(kind, trouble);
  return trouble === "missing" || trouble === lost?.why ? cure : `${what}. ${cure}`;
}
