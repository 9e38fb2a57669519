/** One page's part in a call: its devices and connections follow the journal and its own switches. */

import { computed, effect, signal, untracked } from "@preact/signals";
import { ring } from "../../../hub/client/alarm.ts";
import type { Live } from "../../../hub/client/live.ts";
import { Devices } from "../../../hub/client/media/devices.ts";
import { type Receiver, createReceiver } from "../../../hub/client/media/receiver.ts";
import { type Sender, createSender } from "../../../hub/client/media/sender.ts";
import { askForScreen } from "../../../hub/client/media/sharing.ts";
import { type Sparing, ballotHeldUp, createSparing } from "../../../hub/client/media/sparing.ts";
import { turned } from "../../../hub/client/media/words.ts";
import type { Command } from "../../../hub/client/protocol.ts";
import { passing, setting } from "../../../hub/client/storage.ts";
import { reasonText } from "../words.ts";
import { say } from "./words.ts";

// bench/call.py sends and asks for the same.
const FACE: RTCRtpEncodingParameters = { scaleResolutionDownBy: 2, maxFramerate: 15, maxBitrate: 300_000 };
const PLACES = { stage: 0, voices: 23, faces: 16, screen: 1 } as const;
const INSIDE = "nghitruong.call.inside";

export class Call {
  readonly live: Live;
  readonly session: string;
  readonly devices = new Devices();
  readonly sender: Sender;
  readonly receiver: Receiver;
  readonly sparing: Sparing;
  readonly error = signal("");
  private readonly attend: boolean;
  private readonly joined = signal(false);
  private readonly microphone = setting("nghitruong.call.microphone", ["on", "off"], passing);
  private readonly camera = setting("nghitruong.call.camera", ["on", "off"], passing);
  readonly part = computed(() => this.live.parts.call.value);
  readonly person = computed(() => this.live.welcome.value?.person ?? "");
  readonly me = computed(() => (this.joined.value ? this.part.value?.callers[this.person.value] : undefined));
  readonly stage = computed(() => {
    const part = this.part.value;
    if (this.live.link.value.ended !== undefined) return "signed_out";
    if (this.live.parts.session.value?.hidden || part?.paused) return "paused";
    if (part === undefined) return "connecting";
    if (!part.running) return "ended";
    return this.me.value ? "inside" : "outside";
  });
  readonly inside = computed(() => this.stage.value === "inside");
  /** Switching off takes effect here at once, even while the hub is out of reach. */
  readonly muted = computed(() => this.microphone.value === "off" || this.me.value?.muted === true);
  readonly seen = computed(() => this.camera.value === "on" && this.me.value?.camera !== false);
  readonly callers = computed(() =>
    Object.entries(this.part.value?.callers ?? {}).sort(([, a], [, b]) => a.seat - b.seat),
  );
  readonly hands = computed(() =>
    this.callers.value
      .filter(([, one]) => one.hand)
      .sort(([, a], [, b]) => (a.hand ?? 0) - (b.hand ?? 0))
      .map(([id]) => id),
  );
  readonly guests = computed(() => Object.entries(this.part.value?.guests ?? {}));
  readonly waiting = computed(() => this.guests.value.filter(([, guest]) => guest.stage === "waiting"));

  constructor(live: Live, session: string, attend: boolean) {
    this.live = live;
    this.session = session;
    this.attend = attend;
    this.sender = createSender(live.media, () => false, FACE);
    this.receiver = createReceiver(live.media);
    this.sparing = createSparing(this.sender, this.receiver, ballotHeldUp(live));
    this.driveMedia();
    this.followHub();
    this.rejoinAfterReload();
  }

  async ask(command: Command): Promise<boolean> {
    this.error.value = "";
    const outcome = await this.live.ask(command);
    if (outcome.is === "recorded" || (outcome.is === "refused" && outcome.reason === "nothing_changed")) return true;
    this.error.value = outcome.is === "refused" ? reasonText(outcome.reason, outcome.values) : say("call.unanswered");
    return false;
  }

  async join(): Promise<void> {
    this.joined.value = await this.ask({
      do: "JoinCall",
      muted: this.muted.value,
      camera: this.seen.value,
      attend: this.attend,
    });
  }

  leave(): void {
    this.joined.value = false;
    void this.ask({ do: "LeaveCall" });
  }

  toggleMicrophone(): void {
    const muted = !this.muted.value;
    this.microphone.value = muted ? "off" : "on";
    if (this.inside.value) void this.ask({ do: "ChangeCaller", muted });
  }

  toggleCamera(): void {
    const camera = !this.seen.value;
    this.camera.value = camera ? "on" : "off";
    if (this.inside.value) void this.ask({ do: "ChangeCaller", camera });
  }

  async toggleScreen(): Promise<void> {
    if (this.sender.shared.value) return this.sender.share(undefined);
    const screen = await askForScreen();
    if (screen === undefined) this.error.value = say("call.not_shared");
    else if (await this.ask({ do: "ChangeCaller", sharing: true })) await this.sender.share(screen);
    else for (const track of screen.getTracks()) track.stop();
  }

  nameOf(person: string): string {
    const { name = "", guest = false } = this.part.value?.callers[person] ?? {};
    if (person === this.person.value) return say("call.as_me", { name });
    return guest ? say("call.as_guest", { name }) : name;
  }

  streamOf(person: string, row: "faces" | "screen"): MediaStream | undefined {
    return this.receiver.incoming.value[row][this.live.media.slots.value?.[row]?.indexOf(`person/${person}`) ?? -1];
  }

  private driveMedia(): void {
    const { devices, sender, receiver, sparing } = this;
    effect(() => {
      const open = this.inside.value || this.stage.value === "outside";
      devices.want(open, open && this.seen.value);
      devices.audible.value = this.inside.value && !this.muted.value;
    });
    effect(() => {
      if (!this.inside.value) return undefined;
      untracked(() => void receiver.start(PLACES));
      sparing.start();
      return () => {
        for (const part of [sparing, sender, receiver]) part.stop();
      };
    });
    // Somebody without devices connects too, so that the others see that they are there.
    effect(() => {
      const stream = devices.stream.value ?? new MediaStream();
      if (this.inside.value) untracked(() => sender.send(stream));
    });
  }

  private followHub(): void {
    // A moderator's mute lasts through a reload.
    computed(() => this.me.value?.muted).subscribe((muted) => {
      if (muted) this.microphone.value = "off";
    });
    // No microphone opens by itself after a closed sitting or a removal.
    this.inside.subscribe((inside) => {
      if (!inside) this.joined.value = false;
    });
    this.sender.shared.subscribe((screen) => {
      if (screen === undefined && this.me.value?.sharing) void this.ask({ do: "ChangeCaller", sharing: false });
    });
    this.sender.reason.subscribe((reason) => {
      if (reason !== "replaced") return;
      this.joined.value = false;
      this.error.value = turned(reason);
    });
    let before = 0;
    this.waiting.subscribe(({ length }) => {
      if (length > before) ring("lobby");
      before = length;
    });
  }

  private rejoinAfterReload(): void {
    // Only the hub's own page may switch a camera on without a press, not a link from elsewhere.
    const started = location.hash === "#join" && document.referrer.startsWith(`${location.origin}/`);
    let due = started || passing.get(INSIDE) === this.session;
    history.replaceState(null, "", location.pathname);
    computed(() => this.live.link.value.open).subscribe((open) => {
      if (!open || !due) return;
      due = false;
      if (this.stage.value === "outside") queueMicrotask(() => void this.join());
    });
    addEventListener("pagehide", () => {
      passing.set(INSIDE, this.inside.value ? this.session : undefined);
      if (this.inside.value) this.leave();
    });
  }
}
