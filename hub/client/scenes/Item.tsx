/** The item under way: its number, what it is, its title whole, and who presents it. */

import type { JSX } from "preact";
import { numberOf } from "../figures.ts";
import { standingNotes } from "../results.ts";
import { annulledName, entryOf } from "./facts.ts";
import { Next } from "./Still.tsx";
import { unbroken } from "./unbroken.ts";
import { type SceneProps, Wall } from "./Wall.tsx";
import { say } from "./words.ts";

export function Item({ picture, now }: SceneProps): JSX.Element {
  const { agenda, scene } = picture;
  const item = agenda?.items[agenda.under_way ?? ""];
  const number = numberOf(agenda, item?.id);
  const next = entryOf(agenda, scene?.next_item);
  return (
    <Wall picture={picture} now={now} name="item" steps={8}>
      <div class="w-box" data-box>
        <div class="w-number">{number}</div>
        <div class="w-about">
          <div class="w-kind"><span class="w-number-small">{number}</span>{say(`hall.kind.${item?.kind ?? "other"}`)}</div>
          <h1 class="w-title">{unbroken(item?.title ?? "")}</h1>
          {scene?.annulled && <Annulled name={scene.annulled_title === item?.title ? undefined : annulledName(picture)} />}
          {standingNotes(agenda, scene?.standing).map((note) => <p key={note} class="w-by">{unbroken(note)}</p>)}
          {!scene?.annulled && item !== undefined && item.presenter !== "" && (
            <p class="w-by">{say("hall.presenter")} <b>{unbroken(item.presenter)}</b></p>
          )}
        </div>
      </div>
      {next && <Next entry={next} />}
    </Wall>
  );
}

/** Unless it names another question, the notice is read as being about the title above it. */
function Annulled({ name }: { name: string | undefined }): JSX.Element {
  if (name === undefined) {
    return <p class="w-by w-annulled"><b>{say("hall.annulled")}</b></p>;
  }
  return (
    <p class="w-by w-annulled">
      <b>{say("hall.annulled_question")}</b> <span class="w-short-line">{unbroken(name)}</span>
    </p>
  );
}
