/** What the hall sees just now and the way to change it, folded into one line until it is asked for. */

import { signal } from "@preact/signals";
import type { JSX } from "preact";
import { Icon } from "../../hub/client/parts/Icon.tsx";
import { Key } from "../../hub/client/parts/Key.tsx";
import { type Films, NO_FILMS } from "../../hub/client/scenes/films.ts";
import { pictureOf } from "../../hub/client/scenes/picture.ts";
import { Preview } from "../../hub/client/scenes/Preview.tsx";
import type { Desk } from "./desk.ts";
import type { Facts } from "./facts.ts";
import { isOnCamera, wallTrouble, wallWarning } from "./hearing.ts";
import { presenting } from "./other-acts.ts";
import { asOnWall } from "./privacy.ts";
import { mayPresent } from "./scenes.ts";
import { say, told } from "./words.ts";

/** The preview receives no video: a sign stands where the wall has the speaker's picture. */
function standIns(f: Facts): Films {
  const sign = <div class="stand-in"><Icon name="camera" />{say("desk.picture_afar")}</div>;
  return { ...NO_FILMS, of: (person) => (isOnCamera(f, person) ? sign : undefined) };
}

export function WallPreview({ desk }: { desk: Desk }): JSX.Element | null {
  const f = desk.facts.value;
  if (f.scene === undefined) return null;
  const presented = desk.lectern.onWall.value;
  const picture = { ...asOnWall(pictureOf(desk.live.parts, desk.live.link), f.wall), presented, served: desk.live.welcome.value?.session };
  const scene = presented?.blanked ? "blank" : presented?.shown ? "document" : f.scene.kind;
  return <Preview picture={picture} now={desk.live.now} films={standIns(f)} label={say(`desk.scene.${scene}`)} />;
}

/** It outlives the panel, which is gone while the desk is cut off. */
const unfolded = signal(false);

export function HallPanel({ desk }: { desk: Desk }): JSX.Element {
  const f = desk.facts.value;
  const open = unfolded.value;
  const trouble = open ? wallTrouble(f) : wallWarning(f);
  return (
    <section class="pn hall" aria-label={say("desk.hall")}>
      <button type="button" class="key plain line" aria-expanded={open} onClick={() => { unfolded.value = !open; }}>
        <Icon name="screen" />
        <span>{say("desk.hall")}{f.scene?.follow === false && <small>{say("desk.fixed")}</small>}</span>
        <Icon name={open ? "down" : "next"} />
      </button>
      {trouble && <p class="wall-trouble" role="status"><b>{told(trouble[0])}</b>{told(trouble[1])}</p>}
      {open && (
        <div class="hp">
          <WallPreview desk={desk} />
          <div class="row">
            {f.may("ShowScene") && <Key onPress={() => desk.run({ open: { is: "scene" } })}>{say("desk.change_scene")}</Key>}
            {mayPresent(f) && "does" in presenting(f) && <Key onPress={() => desk.run({ open: { is: "present" } })}>{say("desk.present_short")}</Key>}
            <Key onPress={() => desk.show("notices")}>{say("desk.notices")}</Key>
          </div>
        </div>
      )}
    </section>
  );
}
