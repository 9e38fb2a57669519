/** The promises that the chair has just shown: what, by which body, and until when. Whoever speaks keeps a clock. */

import type { JSX } from "preact";
import { text } from "../catalogue.ts";
import { dueWords, promisesOnWall } from "../promises.ts";
import { nameOf } from "./facts.ts";
import { Pages } from "./Pages.tsx";
import { SpeechClock } from "./Questioning.tsx";
import { unbroken } from "./unbroken.ts";
import { type SceneProps, Wall } from "./Wall.tsx";

export function Promises({ picture, now }: SceneProps): JSX.Element {
  const promises = promisesOnWall(picture.questioning);
  const speech = picture.floor?.speech;
  return (
    <Wall picture={picture} now={now} name="promise" steps={3}>
      <div class="w-kind">{text("words.promises_made")}</div>
      <div class="w-box" data-box>
        <Pages class="w-whole" since={promises[0]?.shown_at ?? 0} now={now}>
          {promises.map((promise) => (
            <article key={promise.id}>
              <p>
                <b>{unbroken(promise.body)}</b> · <b class="w-gilt">{unbroken(dueWords(promise))}</b>
              </p>
              <p class="w-title">{unbroken(promise.text)}</p>
            </article>
          ))}
        </Pages>
      </div>
      {speech && (
        <footer class="w-foot">
          <b class="w-short-line">{nameOf(picture.people, speech.person)}</b>
          <SpeechClock speech={speech} now={now} small />
        </footer>
      )}
    </Wall>
  );
}
