/** Microphone, camera and loudspeaker of this machine, and the stream that is sent of them. */

import { computed, effect, signal } from "@preact/signals";
import { lasting } from "../storage.ts";
import { type DeviceKind, type Notice, distinct, pollDevices } from "./device-list.ts";
import { Input } from "./input.ts";
import { Level } from "./level.ts";
import { pageLoudspeaker } from "./loudspeaker.ts";
import { createSpares } from "./spares.ts";

const PICTURE: MediaTrackConstraints = { width: { ideal: 1280 }, height: { ideal: 720 }, frameRate: { ideal: 25 } };
/**
 * What is done to a sound before it is sent. `person`: a microphone before one mouth, beside a loudspeaker. `room`: a
 * microphone that hears a room with loudspeakers in it; its loudness is the room's own. `mixer`: a mixing desk's clean
 * way out, of which nothing may be taken away.
 */
const SOUNDS = {
  person: { echoCancellation: true, noiseSuppression: true, autoGainControl: true },
  room: { echoCancellation: true, noiseSuppression: false, autoGainControl: false },
  mixer: { echoCancellation: false, noiseSuppression: false, autoGainControl: false },
} as const satisfies Record<string, MediaTrackConstraints>;

export type Sound = keyof typeof SOUNDS;

const KEPT_SOUND = "nghitruong.device.sound";
/** How long it is said that a device was found. A loss stays until it is read. */
export const GOOD_NEWS_MS = 15_000;

export class Devices {
  /** Where the sound comes from. */
  readonly sound = signal<Sound>("person");
  /** The last word on each kind of device, the microphone's first: a headset takes two with it. */
  readonly notices = signal<readonly Notice[]>([]);
  readonly notice = computed(() => this.notices.value[0]);
  readonly microphone = new Input("microphone", {
    wishes: () => SOUNDS[this.sound.peek()],
    tell: (notice) => this.tell(notice),
    followsSystem: () => this.sound.peek() === "person",
  });
  readonly camera = new Input("camera", { wishes: () => PICTURE, tell: (notice) => this.tell(notice) });
  readonly loudspeaker = pageLoudspeaker();
  readonly meter = new Level();
  readonly level = this.meter.level;
  readonly spares = createSpares(this.microphone, () => SOUNDS[this.sound.peek()]);
  /** Another microphone that hears something, while this one is silent. */
  readonly spare = computed(() => (this.meter.silent.value ? this.spares.hearing.value : undefined));
  /** Whether the voice leaves this machine. */
  readonly audible = signal(false);
  /** A copy of the microphone's track, so that the level goes on while this one is disabled. */
  private readonly voice = signal<MediaStreamTrack | undefined>(undefined);
  readonly stream = computed(() => {
    const tracks = distinct([this.voice.value, this.camera.track.value]);
    return tracks.length > 0 ? new MediaStream(tracks) : undefined;
  });

  constructor() {
    effect(() => (this.microphone.wanted.value ? pollDevices() : undefined));
    effect(() => this.follow(this.microphone.track.value));
    effect(() => {
      if (this.voice.value) this.voice.value.enabled = this.audible.value;
      if (this.audible.value) this.meter.restart();
    });
    this.loudspeaker.notice.subscribe((notice) => notice && this.tell(notice));
  }

  /** Looks once more for a microphone, and with `picture` for a camera. */
  open(picture: boolean): void {
    this.microphone.retry();
    if (picture) this.camera.retry();
  }

  /** Opens and releases; never waits for a device. */
  want(microphone: boolean, camera: boolean): void {
    this.microphone.want(microphone);
    this.camera.want(camera);
    if (!microphone) this.dismiss("microphone");
    if (!camera) this.dismiss("camera");
  }

  async choose(kind: DeviceKind, id: string): Promise<void> {
    this.dismiss(kind);
    await this[kind].choose(id);
  }

  /** These are a room's devices: its sound comes from where it came last time. */
  serveRoom(otherwise: Sound): void {
    const kept = lasting.get(KEPT_SOUND);
    this.treatAs(kept === "room" || kept === "mixer" ? kept : otherwise);
  }

  hear(sound: Sound): void {
    lasting.set(KEPT_SOUND, sound);
    this.treatAs(sound);
  }

  dismiss(kind: DeviceKind): void {
    this.notices.value = this.notices.peek().filter((one) => one.kind !== kind);
  }

  private treatAs(sound: Sound): void {
    if (sound === this.sound.peek()) return;
    this.sound.value = sound;
    this.microphone.reopen();
  }

  private tell(notice: Notice): void {
    this.dismiss(notice.kind);
    const others = this.notices.peek();
    this.notices.value = notice.kind === "microphone" ? [notice, ...others] : [...others, notice];
    if (notice.lost === undefined) setTimeout(() => this.notices.peek().includes(notice) && this.dismiss(notice.kind), GOOD_NEWS_MS);
  }

  private follow(track: MediaStreamTrack | undefined): (() => void) | undefined {
    const voice = track && Object.assign(track.clone(), { enabled: false, contentHint: this.sound.peek() === "mixer" ? "music" : "speech" });
    this.voice.value = voice;
    if (track === undefined) return undefined;
    // Loudspeakers get their names with the leave to use a microphone.
    void this.loudspeaker.refresh();
    const stop = this.meter.follow(track);
    return () => {
      stop();
      voice?.stop();
    };
  }
}
