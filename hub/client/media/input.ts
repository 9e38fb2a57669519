/** The microphone, or the camera: as long as one is wanted, the best that works is open. */

import { batch, signal } from "@preact/signals";
import {
  type Choice, type InputKind, type Loss, type Notice, SYSTEM, type Trouble,
  byId, distinct, listDevices, openTrack, permissionFor, recognised, remember, remembered, troubleOf,
} from "./device-list.ts";

/** A browser's question can't be taken back: after this long it counts as unanswered, and a later answer is still taken. */
export const ANSWER_MS = 5_000;
/** No event tells that another program has let go of a device. */
export const RETRY_MS = 4_000;

export interface InputOptions {
  wishes(): MediaTrackConstraints;
  tell(notice: Notice): void;
  /** Whether a new device is taken when the system turns to it, as with a headset. */
  followsSystem?(): boolean;
}

export class Input {
  readonly kind: InputKind;
  readonly wanted = signal(false);
  readonly choices = signal<readonly Choice[]>([]);
  readonly track = signal<MediaStreamTrack | undefined>(undefined);
  /** Where the track really comes from. */
  readonly current = signal<Choice | undefined>(undefined);
  readonly trouble = signal<Trouble | undefined>(undefined);
  /** Open, but the system holds it back: a shutter, a telephone call. */
  readonly stalled = signal(false);
  private readonly options: InputOptions;
  private preferred: Choice | undefined;
  private permission: Promise<PermissionStatus | undefined> | undefined;
  /** What was open last, so that one unplugged in a break is missed. */
  private last: Choice | undefined;
  /** The first device that the last search found busy. */
  private skipped: Choice | undefined;
  /** Counts searches; what an overtaken one finds is let go. */
  private search = 0;
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(kind: InputKind, options: InputOptions) {
    this.kind = kind;
    this.options = options;
    this.preferred = remembered(kind);
    navigator.mediaDevices?.addEventListener("devicechange", () => void this.changed());
  }

  want(wanted: boolean): void {
    if (wanted === this.wanted.peek()) return;
    this.wanted.value = wanted;
    this.release();
    this.trouble.value = undefined;
    if (!wanted) return;
    this.permission ??= this.watchPermission();
    void this.find();
  }

  /** Opens one, or tries once more. */
  retry(): void {
    if (!this.wanted.peek()) this.want(true);
    else if (this.trouble.peek() !== undefined) void this.find();
  }

  /** The wishes are others now. */
  reopen(): void {
    if (this.wanted.peek()) void this.find(this.current.peek());
  }

  async choose(id: string): Promise<void> {
    const choice = byId(this.choices.peek(), id);
    if (choice === undefined) return;
    if (this.wanted.peek() && this.current.peek()?.id !== id) {
      await this.find(choice);
      if (this.current.peek()?.id !== id) return;
    }
    this.preferred = choice;
    remember(this.kind, choice);
  }

  private async watchPermission(): Promise<PermissionStatus | undefined> {
    const status = await permissionFor(this.kind);
    status?.addEventListener("change", () => { if (status.state === "granted" && this.wanted.peek()) this.retry(); });
    return status;
  }

  private release(): void {
    this.search += 1;
    clearTimeout(this.timer);
    this.track.peek()?.stop();
    batch(() => {
      this.track.value = this.current.value = undefined;
      this.stalled.value = false;
    });
  }

  private async list(): Promise<readonly Choice[]> {
    return (this.choices.value = await listDevices(this.kind));
  }

  private async changed(): Promise<void> {
    const before = this.choices.peek();
    const choices = await this.list();
    const current = this.current.peek();
    if (this.trouble.peek() === "missing" || this.trouble.peek() === "busy") return this.find();
    if (current === undefined || !byId(before, current.id)) return;
    if (!byId(choices, current.id)) return this.find(undefined, "lost");
    const system = this.options.followsSystem?.() && choices[0]?.id !== SYSTEM ? choices[0] : undefined;
    const better = recognised(choices, this.preferred) ?? system;
    if (better && !byId(before, better.id)) await this.find(better, "plugged");
  }

  /** Lets go first: phones open only one camera at a time. */
  private async find(first?: Choice, cause?: "lost" | "plugged"): Promise<void> {
    const before = this.current.peek();
    const troubled = this.trouble.peek();
    this.release();
    const { search, last } = this;
    this.timer = setTimeout(() => { this.trouble.value ??= "unanswered"; }, ANSWER_MS);
    const found = await this.firstThatWorks([first, before, this.preferred, last], search);
    if (search !== this.search) return typeof found === "string" ? undefined : found.stop();
    clearTimeout(this.timer);
    if (typeof found === "string") this.fail(found);
    else this.use(found);
    const now = this.current.peek();
    const expected = cause === "lost" ? before : first ?? (now && !troubled ? this.preferred ?? last ?? this.skipped : undefined);
    const lost = expected && this.lossOf(expected, cause === "lost");
    const came = now && (cause === "plugged" || (troubled !== undefined && troubled !== "unanswered"));
    if (lost || came) this.options.tell({ kind: this.kind, at: Date.now(), lost, now });
  }

  private lossOf(device: Choice, wasOpen: boolean): Loss | undefined {
    if (this.trouble.peek() === "refused") return { device, why: "refused" };
    const listed = recognised(this.choices.peek(), device);
    if (listed === undefined) return { device, why: wasOpen ? "unplugged" : "absent" };
    return listed.id === this.current.peek()?.id ? undefined : { device, why: "busy" };
  }

  private async firstThatWorks(liked: readonly (Choice | undefined)[], search: number): Promise<MediaStreamTrack | Trouble> {
    const favourites = (): Choice[] => distinct(liked.map((one) => recognised(this.choices.peek(), one)));
    let trouble: Trouble = "missing";
    this.skipped = undefined;
    if ((await this.list()).length === 0) {
      // Devices have names only after one was allowed.
      const any = await this.attempt(distinct(liked)[0]?.id, search);
      if (typeof any === "string") trouble = any;
      else if (this.suits(any, favourites()[0])) return any;
      else any.stop();
    }
    for (const { id } of distinct([...favourites(), ...this.choices.peek()])) {
      if (trouble !== "missing" && trouble !== "busy") break;
      const found = await this.attempt({ exact: id }, search);
      if (typeof found !== "string") return found;
      if (found === "busy") this.skipped ??= byId(this.choices.peek(), id);
      if (found !== "missing" && byId(this.choices.peek(), id)) trouble = found;
    }
    return trouble;
  }

  private suits(track: MediaStreamTrack, favourite: Choice | undefined): boolean {
    const choices = favourite ? [favourite] : this.choices.peek();
    return choices.length === 0 || byId(choices, track.getSettings().deviceId) !== undefined;
  }

  private async attempt(deviceId: ConstrainDOMString | undefined, search: number): Promise<MediaStreamTrack | Trouble> {
    if (search !== this.search) return "missing";
    const found = await openTrack(this.kind, { ...this.options.wishes(), ...(deviceId ? { deviceId } : {}) }).catch(troubleOf);
    await this.list();
    return typeof found !== "string" && found.readyState === "ended" ? "busy" : found;
  }

  private fail(trouble: Trouble): void {
    this.trouble.value = trouble;
    if (trouble === "busy") this.timer = setTimeout(() => void this.find(), RETRY_MS);
  }

  private use(track: MediaStreamTrack): void {
    const id = track.getSettings().deviceId ?? "";
    track.onended = () => { if (this.track.peek() === track) void this.find(undefined, "lost"); };
    track.onmute = track.onunmute = () => { this.stalled.value = this.track.peek()?.muted === true; };
    batch(() => {
      this.track.value = track;
      this.current.value = this.last = byId(this.choices.peek(), id) ?? { id, label: track.label };
      this.stalled.value = track.muted;
      this.trouble.value = undefined;
    });
  }
}
