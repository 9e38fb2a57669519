/** Which devices this machine has, which of them were chosen on it, and what can be wrong with one. */

import { lasting } from "../storage.ts";

export type InputKind = "microphone" | "camera";
export type DeviceKind = InputKind | "loudspeaker";

export interface Choice {
  readonly id: string;
  readonly label: string;
}

export type Trouble = "insecure" | "unanswered" | "refused" | "forbidden" | "busy" | "missing";

/** A device was lost, or another is used now, or both; `at` is by this machine's clock (ms). */
export interface Notice {
  readonly kind: DeviceKind;
  readonly at: number;
  readonly lost?: Loss | undefined;
  readonly now?: Choice | undefined;
}

export interface Loss {
  readonly device: Choice;
  readonly why: "unplugged" | "absent" | "busy" | "refused";
}

const POLL_MS = 1_000;
const KINDS = { microphone: "audioinput", camera: "videoinput", loudspeaker: "audiooutput" } as const;
/** Chromium lists the system's choice once more under this name. */
export const SYSTEM = "default";

/** Each device once, the system's choice first; none until the browser may name them. */
export async function listDevices(kind: DeviceKind): Promise<Choice[]> {
  const all = (await navigator.mediaDevices?.enumerateDevices().catch(() => undefined)) ?? [];
  const named = all.filter((one) => one.kind === KINDS[kind] && one.label !== "" && one.deviceId !== "communications");
  const alias = named.find((one) => one.deviceId === SYSTEM);
  const real = named.filter((one) => one !== alias);
  const first = real.length === 1 ? real[0] : real.find((one) => alias?.groupId === one.groupId && alias.label.endsWith(one.label)) ?? alias;
  return distinct([first, ...real]).map(({ deviceId, label }) => ({ id: deviceId, label }));
}

/** Chromium on Linux fires `devicechange` for the sound server's own devices only once it is asked for the list; returns how to stop asking. */
export function pollDevices(): () => void {
  let asking: Promise<unknown> | undefined;
  const timer = setInterval(() => { asking ??= listDevices("microphone").finally(() => { asking = undefined; }); }, POLL_MS);
  return () => clearInterval(timer);
}

export function distinct<T>(some: readonly (T | undefined)[]): T[] {
  return [...new Set(some)].filter((one) => one !== undefined);
}

export function byId(choices: readonly Choice[], id: string | undefined): Choice | undefined {
  return choices.find((one) => one.id === id);
}

/** Also by its label: a device gets another id in another socket, and in some browsers with each visit. */
export function recognised(choices: readonly Choice[], known: Choice | undefined): Choice | undefined {
  return byId(choices, known?.id) ?? choices.find((one) => one.label === known?.label);
}

export function remembered(kind: DeviceKind): Choice | undefined {
  const [id, label] = lasting.get(`nghitruong.device.${kind}`)?.split("\n") ?? [];
  return id && label ? { id, label } : undefined;
}

export function remember(kind: DeviceKind, { id, label }: Choice): void {
  lasting.set(`nghitruong.device.${kind}`, `${id}\n${label}`);
}

/** `forbidden` is the operating system's refusal, which nothing in the browser cures. */
export function troubleOf(failure: unknown): Trouble {
  if (navigator.mediaDevices === undefined) return "insecure";
  const { name, message } = failure as Error;
  if (name === "NotAllowedError" || name === "SecurityError") return message.includes("by system") ? "forbidden" : "refused";
  return name === "NotFoundError" || name === "OverconstrainedError" ? "missing" : "busy";
}

/** Undefined in browsers that don't tell. */
export async function permissionFor(kind: InputKind): Promise<PermissionStatus | undefined> {
  return navigator.permissions?.query({ name: kind }).catch(() => undefined);
}

export async function openTrack(kind: InputKind, wishes: MediaTrackConstraints): Promise<MediaStreamTrack> {
  const [track] = (await navigator.mediaDevices.getUserMedia(kind === "camera" ? { video: wishes } : { audio: wishes })).getTracks();
  if (track === undefined) throw new DOMException("The stream has no track.", "NotFoundError");
  return track;
}
