/** Who has the floor, how much time is left, and who is next. */

import type { ComponentChildren, JSX } from "preact";
import { text } from "../catalogue.ts";
import { speechLeft, stillWord } from "../figures.ts";
import { DrumClock } from "../parts/DrumClock.tsx";
import type { ItemKind, SpeechShape } from "../protocol.ts";
import { belonging, entryOf, nameOf } from "./facts.ts";
import { type Films, NO_FILMS } from "./films.ts";
import type { Picture } from "./picture.ts";
import { Rooms } from "./Rooms.tsx";
import { unbroken } from "./unbroken.ts";
import { waitingIn } from "./waiting.ts";
import { type SceneProps, Wall } from "./Wall.tsx";
import { say } from "./words.ts";

const MINUTE = 60_000_000;

/** Items that are themselves a talk give it their name; on any other somebody simply speaks. */
const TALKS: ReadonlySet<ItemKind | undefined> = new Set(["plenary_discussion", "group_discussion", "questioning"]);

function kindOf({ agenda, floor }: Picture): string {
  const kind = floor?.speech?.kind ?? "discussion";
  const item = agenda?.items[agenda.under_way ?? ""]?.kind;
  return kind === "discussion" && item !== undefined && TALKS.has(item) ? say(`hall.kind.${item}`) : say(`hall.speech.${kind}`);
}

function within(speech: SpeechShape): string {
  if (speech.ends_at === undefined) return text(stillWord(speech));
  if (speech.allowed % MINUTE === 0) return text("words.clock_within_minutes", { minutes: speech.allowed / MINUTE });
  return text("words.clock_within_seconds", { seconds: Math.round(speech.allowed / 1_000_000) });
}

/** On the whole wall, over a strip of rooms, beside a picture. */
const SIZES = { large: { size: 42, figure: 11 }, medium: { size: 33, figure: 8.5 }, small: { size: 17.5, figure: 4.75 } } as const;

function Clock({ picture, now, size }: SceneProps & { size: keyof typeof SIZES }): JSX.Element | null {
  const speech = picture.floor?.speech;
  if (speech === undefined) return null;
  return (
    <DrumClock
      times="speech"
      state={speech.ends_at === undefined ? "paused" : "running"}
      total={speech.allowed / 1000}
      remaining={() => speechLeft(speech, now.value)}
      {...SIZES[size]} {...(size === "small" ? {} : { note: within(speech) })}
    />
  );
}

/** Who follows: after a point of order the one it interrupted, otherwise the first in the queue. */
function Following({ picture, otherwise = null }: { picture: Picture; otherwise?: JSX.Element | null }): JSX.Element | null {
  const { floor, people, scene } = picture;
  const interrupted = nameOf(people, floor?.interrupted?.person);
  const next = nameOf(people, scene?.next_person);
  const waiting = waitingIn(floor).length;
  if (interrupted === "" && next === "") return otherwise;
  return (
    <footer class="w-foot w-follow">
      {interrupted === "" && <b class="disc gilt">1</b>}
      <span class="w-short-line">
        {interrupted === "" ? `${text("words.next")}:` : say("hall.speaking_after")} <b>{interrupted || next}</b>
      </span>
      {waiting > 0 && <span class="w-aside">{say("hall.waiting", { count: waiting })}</span>}
    </footer>
  );
}

export function Speaker(props: SceneProps & { films?: Films }): JSX.Element {
  const { picture, now, films = NO_FILMS } = props;
  const camera = films.of(picture.floor?.speech?.person ?? "");
  if (camera !== undefined || films.screen !== undefined) return <OnCamera picture={picture} now={now} films={films} camera={camera} />;
  return (
    <Wall picture={picture} now={now} name="speaker" steps={6} {...(films.tiles.length > 0 ? { class: "w-over-rooms" } : {})}>
      <div class="w-box w-two">
        <Who picture={picture} />
        <Clock picture={picture} now={now} size={films.tiles.length > 0 ? "medium" : "large"} />
      </div>
      <Rooms tiles={films.tiles} />
      <Following picture={picture} />
    </Wall>
  );
}

function Who({ picture }: { picture: Picture }): JSX.Element {
  const person = picture.people?.people[picture.floor?.speech?.person ?? ""];
  return (
    <div class="w-who" data-box>
      <div class="w-kind">{kindOf(picture)}</div>
      <h1 class="w-name" data-lines="2">{person?.name ?? ""}</h1>
      {belonging(picture, person).map((line) => <p class="w-group" key={line}>{unbroken(line)}</p>)}
    </div>
  );
}

/** The picture of a camera, or the screen that is shown; who speaks beside it, who is next and small pictures below. */
function OnCamera({ picture, now, films, camera }: SceneProps & { films: Films; camera: ComponentChildren }): JSX.Element {
  const shows = films.screen !== undefined;
  const item = entryOf(picture.agenda, picture.agenda?.under_way);
  const face = shows && camera !== undefined ? [{ key: "", name: say("hall.speaking_now"), film: camera }] : [];
  return (
    <Wall picture={picture} now={now} name="camera" steps={5} {...(shows ? { class: "w-on-screen" } : {})}>
      <div class="w-picture">{films.screen ?? camera}</div>
      <div class="w-side">
        <Who picture={picture} />
        <Clock picture={picture} now={now} size="small" />
      </div>
      <div class="w-below">
        <Following picture={picture} otherwise={<p class="w-title w-short-line">{unbroken(item?.title ?? "")}</p>} />
        <Rooms tiles={[...face, ...films.tiles]} />
      </div>
    </Wall>
  );
}
