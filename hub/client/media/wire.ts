/** What a screen and the hub say to each other about sound and picture. */

import { type ReadonlySignal, computed, signal } from "@preact/signals";
import { patience } from "../patience.ts";
import { newId } from "../ids.ts";
import type { Answer, InLobby, Audibility, Caption, Lobby, FromHub, FromScreen, Levels, Link, Parted, Publish, SeenShape, Slots, Staged, Subscribe, Unreachable } from "../protocol.ts";

export const PATIENCE_MS = 8_000;

/** It could not be done; `reason` is a key of the catalogue of sound and picture. */
export class Turned extends Error {
  readonly reason: string;
  constructor(reason: string) {
    super(reason);
    this.reason = reason;
  }
}

type Question = Omit<Publish, "id"> | Omit<Subscribe, "id"> | Omit<Answer, "id">;

export interface MediaWire {
  /** Whom each place of this screen shows; undefined before anything is received. */
  readonly slots: ReadonlySignal<Slots | undefined>;
  readonly levels: ReadonlySignal<Levels["levels"]>;
  /** How sound and picture stand, for desk and technician. */
  readonly link: ReadonlySignal<Link | undefined>;
  /** Whether the hall hears those afar; undefined while the hub is out of reach. */
  readonly audibility: ReadonlySignal<Audibility | undefined>;
  /** How often the desk has asked to look at the microphone. */
  readonly reminded: ReadonlySignal<number>;
  /** How often it has asked for the spare microphone. */
  readonly switched: ReadonlySignal<number>;
  /** Who waits in the lobby since when, for whoever may let them in. */
  readonly lobby: ReadonlySignal<Lobby["waiting"]>;
  /** Since when I wait in the lobby, and with how many others. */
  readonly inLobby: ReadonlySignal<InLobby | undefined>;
  /** On whose desk my name has really stood while I wait, and when. */
  readonly seen: ReadonlySignal<SeenShape | undefined>;
  /** Whether the sitting is being recorded, as far as this screen has heard. */
  readonly recording: ReadonlySignal<boolean>;
  /** The last caption heard; only displays and the public are told any. */
  readonly caption: ReadonlySignal<Caption | undefined>;
  /** Through which relays a device may go where nothing else gets through; mostly none. */
  readonly relays: ReadonlySignal<RTCIceServer[]>;
  /** Why this screen's connections do not come up, as the hub judges it. */
  readonly unreachable: ReadonlySignal<Unreachable | undefined>;
  /** Asks, and returns the hub's description; throws `Turned`. */
  ask(question: Question): Promise<string>;
  say(frame: FromScreen): void;
  /** Nothing comes on a way of media any more: the hub may be out of reach as well, without being known to be. */
  doubt(): void;
  /** Calls back when a connection is over; returns how to stop that. */
  onParted(told: (parted: Parted) => void): () => void;
  /** Calls back when what is looked at of a sender is another. */
  onStaged(told: (staged: Staged) => void): () => void;
  /** Calls back whenever the way to the hub is open again. */
  onOpened(told: () => void): () => void;
}

export interface MediaEnd extends MediaWire {
  heard(frame: FromHub): void;
  opened(): void;
  lost(): void;
}

interface Waiting {
  readonly settle: (sdp: string) => void;
  readonly fail: (reason: Turned) => void;
  readonly timer: ReturnType<typeof setTimeout>;
}

export function createMediaWire(send: (frame: FromScreen) => boolean, doubt: () => void = () => undefined): MediaEnd {
  const slots = signal<Slots | undefined>(undefined);
  const levels = signal<Levels["levels"]>({});
  const link = signal<Link | undefined>(undefined);
  const audibility = signal<Audibility | undefined>(undefined);
  const reminded = signal(0);
  const switched = signal(0);
  const lobby = signal<Lobby["waiting"]>({});
  const inLobby = signal<InLobby | undefined>(undefined);
  const seen = computed(() => inLobby.value?.wait?.seen ?? undefined);
  const caption = signal<Caption | undefined>(undefined);
  const recording = signal(false);
  // Sound is still recorded while only the socket is lost: the mark stays until a hub answers.
  let outdated = false;
  const relays = signal<RTCIceServer[]>([]);
  const unreachable = signal<Unreachable | undefined>(undefined);
  const waiting = new Map<string, Waiting>();
  const parted = new Set<(parted: Parted) => void>();
  const staged = new Set<(staged: Staged) => void>();
  const opened = new Set<() => void>();
  const take = (id: string): Waiting | undefined => {
    const found = waiting.get(id);
    waiting.delete(id);
    clearTimeout(found?.timer);
    return found;
  };
  const listening = <T>(listeners: Set<T>, told: T): (() => void) => {
    listeners.add(told);
    return () => void listeners.delete(told);
  };
  return {
    slots, levels, link, audibility, reminded, switched, lobby, inLobby, seen, recording, caption, relays, unreachable, doubt,
    ask(question) {
      const id = newId();
      return new Promise((settle, fail) => {
        const timer = setTimeout(() => take(id)?.fail(new Turned("unanswered")), patience(PATIENCE_MS));
        waiting.set(id, { settle, fail, timer });
        if (!send({ ...question, id } as FromScreen)) take(id)?.fail(new Turned("stale"));
      });
    },
    say: (frame) => void send(frame),
    onParted: (told) => listening(parted, told),
    onStaged: (told) => listening(staged, told),
    onOpened: (told) => listening(opened, told),
    heard(frame) {
      switch (frame.say) {
        case "described": return take(frame.id)?.settle(frame.sdp ?? "");
        case "turned":
          // A hub that came back without media sends no slots to replace those of before.
          if (frame.reason === "media_off") slots.value = undefined;
          return take(frame.id)?.fail(new Turned(frame.reason));
        case "slots": slots.value = frame; return;
        case "levels": levels.value = frame.levels; return;
        case "relays": relays.value = [{ urls: [...frame.urls], username: frame.username, credential: frame.credential }]; return;
        case "unreachable": unreachable.value = frame; return;
        case "link": link.value = frame; return;
        case "audibility": audibility.value = frame; return;
        case "reminded": (frame.switch ? switched : reminded).value += 1; return;
        case "lobby": lobby.value = frame.waiting; return;
        case "in_lobby": inLobby.value = frame; return;
        case "recording": recording.value = frame.on; outdated = false; return;
        case "caption": caption.value = frame; return;
        case "staged": for (const told of staged) told(frame); return;
        case "parted": for (const told of parted) told(frame); return;
        default: return;
      }
    },
    opened() {
      if (outdated) recording.value = false;
      for (const told of opened) told();
    },
    lost() {
      outdated = true;
      unreachable.value = undefined;
      caption.value = undefined;
      audibility.value = undefined;
      lobby.value = {};
      inLobby.value = undefined;
      for (const id of [...waiting.keys()]) take(id)?.fail(new Turned("stale"));
    },
  };
}

/** How a connection is set up: all in one, and through a relay where there is one and nothing else gets through. */
export function configured(wire: MediaWire): RTCConfiguration {
  return { bundlePolicy: "max-bundle", iceServers: wire.relays.peek() };
}
