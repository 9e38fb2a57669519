/** The loudspeaker chosen on this machine. All its pages follow it: the technician's desk chooses for the wall beside it. */

import { effect, signal } from "@preact/signals";
import { type Choice, type Notice, SYSTEM, byId, listDevices, recognised, remember, remembered } from "./device-list.ts";

export class Loudspeaker {
  /** None where the browser leaves the choice to the system. */
  readonly choices = signal<readonly Choice[]>([]);
  readonly current = signal<Choice | undefined>(undefined);
  readonly notice = signal<Notice | undefined>(undefined);
  /** Empty for the system's choice. */
  private readonly sink = signal("");
  private preferred = remembered("loudspeaker");

  constructor() {
    navigator.mediaDevices?.addEventListener("devicechange", () => void this.refresh());
    addEventListener("storage", () => {
      this.preferred = remembered("loudspeaker");
      void this.refresh();
    });
    void this.refresh();
  }

  async refresh(): Promise<void> {
    const choices = "setSinkId" in HTMLMediaElement.prototype ? await listDevices("loudspeaker") : [];
    const before = this.current.peek();
    this.choices.value = choices;
    // Some browsers name loudspeakers only while a microphone is open: an empty list tells nothing.
    if (choices.length === 0) return this.use(undefined);
    this.use(recognised(choices, this.preferred));
    if (before && before.id !== SYSTEM && !byId(choices, before.id)) this.tell({ device: before, why: "unplugged" });
    else if (before && before.id !== this.current.peek()?.id && this.sink.peek() !== "") this.tell(undefined);
  }

  choose(id: string): void {
    const choice = byId(this.choices.peek(), id);
    if (choice === undefined) return;
    this.preferred = choice;
    remember("loudspeaker", choice);
    this.use(choice);
  }

  /** Keeps a player on the chosen loudspeaker until what it returns is called. */
  route(player: HTMLMediaElement): () => void {
    let asked = player.sinkId ?? "";
    return effect(() => {
      const sink = this.sink.value;
      if (sink !== asked) player.setSinkId?.(sink).catch(() => this.refused(sink));
      asked = sink;
    });
  }

  private refused(sink: string): void {
    const device = this.current.peek();
    if (device?.id !== sink) return;
    this.use(undefined);
    this.tell({ device, why: "busy" });
  }

  private use(choice: Choice | undefined): void {
    this.current.value = choice ?? this.choices.peek()[0];
    this.sink.value = choice === undefined || choice.id === SYSTEM ? "" : choice.id;
  }

  private tell(lost: Notice["lost"]): void {
    this.notice.value = { kind: "loudspeaker", at: Date.now(), lost, now: this.current.peek() };
  }
}

let shared: Loudspeaker | undefined;

export function pageLoudspeaker(): Loudspeaker {
  return (shared ??= new Loudspeaker());
}
