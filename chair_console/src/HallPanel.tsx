/** What the hall sees just now, and the way to change it. */

import type { JSX } from "preact";
import { Icon } from "../../hub/client/parts/Icon.tsx";
import { Key } from "../../hub/client/parts/Key.tsx";
import { type Films, NO_FILMS } from "../../hub/client/scenes/films.ts";
import { pictureOf } from "../../hub/client/scenes/picture.ts";
import { Preview } from "../../hub/client/scenes/Preview.tsx";
import { WallTrouble } from "./Audibility.tsx";
import type { Desk } from "./desk.ts";
import type { Facts } from "./facts.ts";
import { isOnCamera } from "./hearing.ts";
import { presenting } from "./other-acts.ts";
import { asOnWall } from "./privacy.ts";
import { mayPresent } from "./scenes.ts";
import { say } from "./words.ts";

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

export function HallPanel({ desk }: { desk: Desk }): JSX.Element {
  const f = desk.facts.value;
  const { scene } = f;
  return (
    <section class="pn hall" aria-label={say("desk.hall")}>
      <div class="ph">
        <h2>{say("desk.hall")}</h2>
        <small>{say(scene?.follow === false ? "desk.fixed" : "desk.follows")}</small>
      </div>
      <WallTrouble f={f} />
      <div class="hp">
        <WallPreview desk={desk} />
        <div class="row">
          {f.may("ShowScene") && <Key onPress={() => desk.run({ open: { is: "scene" } })}>{say("desk.change_scene")}</Key>}
          {mayPresent(f) && "does" in presenting(f) && <Key onPress={() => desk.run({ open: { is: "present" } })}>{say("desk.present_short")}</Key>}
          <Key onPress={() => desk.show("notices")}>{say("desk.notices")}</Key>
        </div>
      </div>
    </section>
  );
}
