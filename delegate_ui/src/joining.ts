/** Taking part from afar: before joining, and inside; a page that is loaded anew goes where it was. */

import { batch, computed, effect, signal, untracked } from "@preact/signals";
import type { Live } from "../../hub/client/live.ts";
import { Devices } from "../../hub/client/media/devices.ts";
import { type Receiver, createReceiver } from "../../hub/client/media/receiver.ts";
import { type Sender, createSender } from "../../hub/client/media/sender.ts";
import { type Sparing, ballotHeldUp, createSparing } from "../../hub/client/media/sparing.ts";
import type { Capture } from "../../hub/client/protocol.ts";
import { passing } from "../../hub/client/storage.ts";
import { OwnMicrophone, operates } from "./own-microphone.ts";

export { operates };

const WAYS = ["picture", "sound", "listen"] as const;
export type Way = (typeof WAYS)[number];

const PLACES = { stage: 2, voices: 4, faces: 5, screen: 1 } as const;
/** The least that makes a connection, to try the way to the media port before joining. */
const PROBE = { stage: 0, voices: 0, faces: 1 } as const;
const SETTLE_MS = 2_000;
const KEPT = "nghitruong.inside";
const KEPT_ENDED = "nghitruong.inside_after";

/** Somebody sends from here only as the hub says: alone before a device, or for a remote room they operate. */
export function mayJoin(live: Live): boolean {
  const own = live.parts.own.value;
  return own?.admitted !== undefined && !own.watches;
}

/** Grows when a sitting or the session ends. */
export function endings(live: Live): number {
  const session = live.parts.session.value;
  return [session, ...Object.values(session?.sittings ?? {})].filter((one) => one?.stage === "closed").length;
}

export class Joining {
  private readonly live: Live;
  /** `returning`: loaded anew, and the hub has not said yet who this is. */
  private readonly place = signal<"out" | "returning" | "in" | "watching">(passing.get(KEPT) === null ? "out" : "returning");
  private readonly voice = signal(true);
  private readonly own: OwnMicrophone;
  private endedBefore = 0;
  readonly inside = computed(() => this.place.value === "in" || this.place.value === "watching");
  /** Whether my picture is wanted. */
  readonly picture = signal(true);
  /** The page for trying devices is open. */
  readonly trying = signal(false);
  readonly devices = new Devices();
  readonly sender: Sender;
  readonly receiver: Receiver;
  /** What this line is too narrow for. */
  readonly sparing: Sparing;
  readonly ready: OwnMicrophone["ready"];
  /** In a break, and in a closed sitting that shuts me out, camera and microphone are released. */
  readonly resting = computed(() => {
    const session = this.live.parts.session.value;
    return session?.hidden === true || !mayJoin(this.live) || session?.sittings[session.sitting ?? ""]?.stage === "suspended";
  });
  /** Once another device of mine has taken over, it alone speaks for me. */
  private readonly mine = computed(() => this.place.value === "in" && this.sender.reason.value !== "replaced");
  /** An observer afar waits in the lobby like anybody without a microphone. */
  private readonly knocks = computed(() => this.place.value === "watching" && this.live.parts.own.value?.admitted !== undefined);
  private readonly sends = computed(() => this.mine.value && !this.resting.value);
  readonly microphone = computed((): Capture["microphone"] => {
    if (this.place.value !== "in") return "left";
    if (this.devices.microphone.trouble.value !== undefined) return "missing";
    const position = this.own.position.value;
    if (position === "open" && !this.voice.value) return "muted"; // a room that came only to listen is called
    return position === "open" && this.devices.meter.silent.value ? "silent" : position;
  });

  constructor(live: Live) {
    this.live = live;
    this.receiver = createReceiver(live.media);
    // A remote room's own devices send for the room; what somebody is comes with the first snapshot.
    this.sender = createSender(live.media, () => operates(live));
    this.sparing = createSparing(this.sender, this.receiver, ballotHeldUp(live));
    this.own = new OwnMicrophone(live, computed(() => (this.place.value === "returning" ? undefined : this.sends.value)));
    this.ready = this.own.ready;
    effect(() => { if (operates(live) && this.devices.sound.peek() === "person") this.devices.serveRoom("room"); });
    effect(() => this.followMeeting());
    this.leaveWhenNotAfar();
    this.driveDevices();
    this.probeWhileTrying();
    effect(() => this.report());
    live.media.onOpened(() => this.report());
    effect(() => { if (this.place.value === "in") passing.set(KEPT, this.picture.value ? "picture" : this.voice.value ? "sound" : "listen"); });
  }

  /** Waits for no device: what opens later is sent from then on. */
  readonly enter = (how: Way): void => batch(() => {
    this.sender.stop();
    this.picture.value = how === "picture";
    // Whoever listens for want of a microphone gets the one that is plugged in later.
    this.voice.value = how !== "listen" || this.devices.microphone.trouble.peek() !== undefined;
    this.endedBefore = endings(this.live);
    passing.set(KEPT_ENDED, String(this.endedBefore));
    this.receiveAs("in");
  });

  /** Receives only, and asks for no device. */
  readonly watch = (): void => {
    if (!this.inside.peek()) this.receiveAs("watching");
  };

  readonly leave = (): void => batch(() => {
    if (this.mine.peek() || this.knocks.peek()) this.live.media.say({ say: "capture", microphone: "left" });
    this.place.value = "out";
    this.ready.value = false;
    passing.set(KEPT, undefined);
    this.sparing.stop();
    this.sender.stop();
    this.receiver.stop();
  });

  /** Turns my picture on or off; my voice goes on. */
  readonly show = (picture: boolean): void => { this.picture.value = picture; };

  readonly speak = (): void => batch(() => {
    this.voice.value = true;
    this.own.speak();
  });

  readonly mute = (): void => this.own.mute();

  private receiveAs(place: "in" | "watching"): void {
    this.place.value = place;
    this.sparing.start();
    this.receiver.stop();
    void this.receiver.start(PLACES);
  }

  private followMeeting(): void {
    const { live } = this;
    const place = this.place.value;
    if (place !== "out" && live.link.value.ended !== undefined) return untracked(this.leave);
    if ((place !== "in" && place !== "returning") || live.parts.own.value === undefined || live.parts.session.value?.hidden !== false) return;
    if (place === "returning") this.endedBefore = Number(passing.get(KEPT_ENDED) ?? Infinity);
    if (endings(live) > this.endedBefore) untracked(this.leave);
    else if (place === "returning" && mayJoin(live)) untracked(() => this.enter(WAYS.find((way) => way === passing.get(KEPT)) ?? "listen"));
  }

  /** Parts come one by one: as a closed sitting begins or ends, my own looks for a moment like that of somebody in the hall. */
  private leaveWhenNotAfar(): void {
    const { live } = this;
    const misplaced = computed(() => ["in", "returning"].includes(this.place.value) && live.parts.session.value?.hidden === false && !mayJoin(live));
    effect(() => {
      const timer = misplaced.value ? setTimeout(this.leave, SETTLE_MS) : undefined;
      return () => clearTimeout(timer);
    });
  }

  private probeWhileTrying(): void {
    const probes = computed(() => this.trying.value && this.place.value === "out");
    probes.subscribe((wanted) => {
      if (wanted) void this.receiver.start(PROBE);
      else if (!this.inside.peek()) this.receiver.stop();
    });
  }

  private driveDevices(): void {
    const { devices, sender } = this;
    effect(() => {
      const [trying, sends] = [this.trying.value && !this.mine.value, this.sends.value];
      devices.want(trying || (sends && this.voice.value), this.picture.value && (trying || (sends && !this.sparing.byHand.value)));
    });
    effect(() => { devices.audible.value = this.own.position.value === "open"; });
    // Whoever came only to listen may ask for a microphone after all.
    effect(() => { if (devices.microphone.wanted.value && this.sends.peek()) this.voice.value = true; });
    effect(() => {
      if (!this.mine.value) return;
      const stream = devices.stream.value;
      untracked(this.resting.value ? sender.stop : () => sender.send(stream));
    });
    effect(() => (this.microphone.value === "silent" ? devices.spares.compare() : undefined));
    this.live.media.switched.subscribe(() => {
      const spare = devices.spare.peek();
      if (spare && this.microphone.peek() === "silent") void devices.choose("microphone", spare.id);
    });
  }

  private report(): void {
    if (this.knocks.value) this.live.media.say({ say: "capture", microphone: "missing" });
    if (this.mine.value) this.live.media.say({ say: "capture", microphone: this.microphone.value, ready: this.ready.value, ...(this.devices.spare.value && { spare: true }) });
  }
}

export function createJoining(live: Live): Joining {
  return new Joining(live);
}
