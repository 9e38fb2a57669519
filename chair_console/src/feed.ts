/** The hall's own camera and sound, sent from this very machine for those who are not in the hall. */

import { type ReadonlySignal, type Signal, computed, effect, signal, untracked } from "@preact/signals";
import type { Live } from "../../hub/client/live.ts";
import { Devices } from "../../hub/client/media/devices.ts";
import { type Sender, createSender } from "../../hub/client/media/sender.ts";
import { passing } from "../../hub/client/storage.ts";
import type { Panel } from "./desk.ts";

export interface Feed {
  readonly devices: Devices;
  readonly sender: Sender;
  readonly sending: ReadonlySignal<boolean>;
  /** The panel is open: the devices are on, to be tried. */
  readonly trying: Signal<boolean>;
  /** Only whoever looks after the hall's machines sends from here. */
  readonly offered: ReadonlySignal<boolean>;
  begin(): void;
  end(): void;
}

const KEPT = "nghitruong.feed";

/** In a break and between sittings. A closed sitting that the technician may not see still needs the hall's sound. */
function rests(live: Live): boolean {
  const session = live.parts.session.value;
  const stage = session?.sittings[session.sitting ?? ""]?.stage;
  return stage === "suspended" || stage === "closed" || live.link.value.ended !== undefined;
}

/** A page that is loaded anew goes on sending. At rest the connection stays, so that the first words after it are not lost. */
export function createFeed(live: Live, panel: Signal<Panel>): Feed {
  const devices = new Devices();
  const sender = createSender(live.media, () => true);
  const [sending, trying] = [signal(false), signal(false)];
  const offered = computed(() => live.parts.own.value?.roles.includes("technician") === true);
  const resting = computed(() => rests(live));
  const on = computed(() => trying.value || (sending.value && !resting.value));
  // A panel that was left open must not keep the camera on; a lost device must not go unseen.
  effect(() => { if (resting.value && panel.peek() === "feed") panel.value = "phase"; });
  const faulty = (): boolean => devices.notices.value.some(({ lost }) => lost) || devices.microphone.trouble.value !== undefined;
  effect(() => { if (faulty() && sending.peek() && !resting.peek()) panel.value = "feed"; });
  devices.serveRoom(passing.get(KEPT) === "room" ? "room" : "mixer");
  devices.audible.value = true;
  effect(() => devices.want(on.value, on.value));
  effect(() => {
    const stream = devices.stream.value;
    untracked(sending.value ? () => sender.send(stream) : sender.stop);
  });
  effect(() => { if (offered.value && passing.get(KEPT) !== null) sending.value = true; });
  const turn = (sent: boolean) => (): void => {
    passing.set(KEPT, sent ? devices.sound.peek() : undefined);
    sending.value = sent;
  };
  return { devices, sender, sending, trying, offered, begin: turn(true), end: turn(false) };
}
