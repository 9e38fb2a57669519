/** Who is seen and heard from afar on the wall: a camera takes the place of a name once there is something to see. */

import { type ReadonlySignal, type Signal, computed, effect, signal } from "@preact/signals";
import { type JSX, createRef } from "preact";
import type { Live } from "../../hub/client/live.ts";
import { Film, Voice } from "../../hub/client/media/Film.tsx";
import { named, partyName } from "../../hub/client/media/party.ts";
import { type Incoming, type Receiver, createReceiver } from "../../hub/client/media/receiver.ts";
import { type MediaWire, Turned } from "../../hub/client/media/wire.ts";
import { say } from "../../hub/client/media/words.ts";
import { type Films, STRIP, wantsGallery } from "../../hub/client/scenes/films.ts";
import type { Picture } from "../../hub/client/scenes/picture.ts";
import { type Kind, type Slotted, TILES, TURN_US, carrying, seenIn, turned } from "./places.ts";

const PLACES = { stage: 2, voices: 4, faces: TILES, screen: 1 } as const;
const KINDS: readonly Kind[] = ["stage", "faces", "screen"];

export interface Cameras {
  /** This hub passes on sound and picture at all. */
  readonly offered: ReadonlySignal<boolean>;
  readonly connected: ReadonlySignal<boolean>;
  /** Whose pictures move. */
  readonly moving: ReadonlySignal<readonly string[]>;
  /** The player of each place: the stage's, then the other voices'. */
  players(): readonly HTMLAudioElement[];
  /** What there is to see just now, for whatever scene has a place for it. */
  films(): Films;
  /** What is never seen itself: everybody's voice, and the films that are looked at for frames. */
  Behind(): JSX.Element;
}

export function createCameras(live: Live, picture: ReadonlySignal<Picture>): Cameras {
  const offered = signal(false);
  const receiver = createReceiver(noting(live.media, offered));
  const shown = signal<ReadonlySet<string>>(new Set());
  live.media.onOpened(() => { if (receiver.state.peek() === "off") void receiver.start(PLACES); });
  turnFaces(live, picture, receiver);
  const slots = (): Slotted => live.media.slots.value ?? {};
  const behind = createRef<HTMLDivElement>();
  // Without its picture: a player may wait for the first frame of somebody who has no camera.
  const voices = computed(() => [...receiver.incoming.value.stage, ...receiver.incoming.value.voices].map((one) => new MediaStream(one.getAudioTracks())));
  return {
    offered,
    connected: computed(() => receiver.state.value === "on"),
    moving: computed(() => [...new Set(KINDS.flatMap((kind) => seenIn(slots(), shown.value, kind).flatMap((place) => slots()[kind]?.[place] ?? [])))]),
    players: () => [...behind.current?.querySelectorAll("audio") ?? []],
    films: () => filmsOf(live, receiver.incoming.value, shown.value),
    Behind: () => (
      <div class="behind" aria-hidden="true" ref={behind}>
        <Watched incoming={receiver.incoming.value} slots={slots()} shown={shown} />
        {voices.value.map((stream, place) => <Voice key={place} stream={stream} />)}
      </div>
    ),
  };
}

/** The same wire; its answers tell whether the hub has sound and picture. No answer tells nothing. */
function noting(wire: MediaWire, offered: Signal<boolean>): MediaWire {
  const ask: MediaWire["ask"] = (question) => {
    const answer = wire.ask(question);
    answer.then(() => { offered.value = true; }, (failure: unknown) => {
      if (failure instanceof Turned && !["stale", "unanswered"].includes(failure.reason)) offered.value = failure.reason !== "media_off";
    });
    return answer;
  };
  return { ...wire, ask };
}

function speaking(live: Live): readonly string[] {
  const { speech, microphones } = live.parts.floor.value ?? {};
  const people = [...speech ? [speech.person] : [], ...microphones?.open ?? []];
  return (live.media.slots.value?.gallery ?? []).filter((key) => people.some((person) => carrying(key, person, whereabouts(live, person))));
}

function whereabouts({ parts }: Live, person: string): string | undefined {
  return parts.attendance.value?.people[person]?.room ?? parts.people.value?.people[person]?.room;
}

/** Asks for the small pictures of this turn; by the hub's clock, so that all walls turn together. */
function turnFaces(live: Live, picture: ReadonlySignal<Picture>, receiver: Receiver): void {
  const turn = computed(() => Math.floor(live.now.value / TURN_US));
  effect(() => {
    if (receiver.state.value !== "on") return;
    const { gallery = [], stage = [] } = live.media.slots.value ?? {};
    const rooms = gallery.filter((key) => named(key).kind === "room" && !stage.includes(key));
    const whole = wantsGallery(picture.value);
    receiver.look(turned(whole ? gallery : rooms, speaking(live), whole ? TILES : STRIP, turn.value));
  });
}

function filmsOf(live: Live, incoming: Incoming, shown: ReadonlySet<string>): Films {
  const now: Slotted = live.media.slots.value ?? {};
  const seen = (kind: Kind): readonly number[] => seenIn(now, shown, kind);
  const name = (key: string): string => partyName({ people: live.parts.people.value, session: live.parts.session.value }, key);
  const film = (kind: Kind, place: number, label: string): JSX.Element => <Film key={`${kind}:${place}`} stream={incoming[kind][place]} label={label} muted />;
  const speakers = speaking(live);
  const tiles = (now.faces ?? []).map((key, place) => ({
    key, name: name(key), speaks: speakers.includes(key),
    film: seen("faces").includes(place) ? film("faces", place, say("hybrid.face_of", { name: name(key) })) : undefined,
  })).filter(({ key }) => key !== "");
  return {
    of(person) {
      const place = seen("stage").find((at) => carrying(now.stage?.[at] ?? "", person, whereabouts(live, person)));
      return place === undefined ? undefined : film("stage", place, say("hybrid.stage"));
    },
    screen: seen("screen").length > 0 ? film("screen", 0, say("hybrid.shared_by", { name: name(now.screen?.[0] ?? "") })) : undefined,
    tiles,
  };
}

function Watched({ incoming, slots, shown }: { incoming: Incoming; slots: Slotted; shown: Signal<ReadonlySet<string>> }): JSX.Element {
  const tell = (id: string, now: boolean): void => { shown.value = new Set(now ? [...shown.peek(), id] : [...shown.peek()].filter((one) => one !== id)); };
  return (
    <>
      {KINDS.flatMap((kind) => incoming[kind].map((stream, place) => (
        <Film key={`${kind}:${place}:${slots[kind]?.[place] ?? ""}`} stream={stream} label="" muted onShown={(now) => tell(`${kind}:${place}`, now)} />
      )))}
    </>
  );
}
