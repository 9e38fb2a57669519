/** A document that is presented: a portion of its page, the whole page, or one clause in letters for the last row. */

import type { ReadonlySignal } from "@preact/signals";
import type { JSX } from "preact";
import { fullNameOf } from "../documents/names.ts";
import { GRID, type Paragraph } from "../documents/shelf.ts";
import { numberOf } from "../figures.ts";
import { frameOf, headingOver, spotOf, textOf, wordAt } from "../presenting/clauses.ts";
import { HIGH, WIDE, portionIn } from "../presenting/portions.ts";
import type { Shown } from "../presenting/presented.ts";
import { say } from "../presenting/words.ts";
import type { Pointer } from "../protocol.ts";
import { type SceneProps, Wall } from "./Wall.tsx";

interface PageProps { shown: Shown; pointer: ReadonlySignal<Pointer | undefined> }

/** So many letters fit at the last step; a longer paragraph is shown as it is printed. */
const MOST_LETTERS = 900;

export function Document({ picture, now }: SceneProps): JSX.Element | null {
  const { shown, pointer } = picture.presented ?? {};
  if (shown === undefined || pointer === undefined) return null;
  const { leaf, page, pages } = shown;
  const clause = leaf.paragraphs[shown.clause ?? -1];
  const number = numberOf(picture.agenda, leaf.document.item);
  // Words read from a scan may be wrong, and a wrong figure must not stand on the wall.
  const reset = clause !== undefined && !leaf.scanned && textOf(clause).length <= MOST_LETTERS;
  return (
    <Wall picture={picture} now={now} name="document" steps={6}>
      {reset ? <Clause shown={shown} pointer={pointer} clause={clause} /> : <Printed shown={shown} pointer={pointer} clause={clause} />}
      <footer class="w-foot">
        {number ? <b>{say("present.item", { number })}</b> : null}
        <span class="w-short-line">{fullNameOf(leaf.document, leaf.number)}</span>
        <span class="w-aside">{say("present.page_of", { page, pages })}</span>
      </footer>
    </Wall>
  );
}

function Clause({ shown, pointer, clause }: PageProps & { clause: Paragraph }): JSX.Element {
  const heading = headingOver(clause, shown.page, shown.leaf.headings);
  const next = shown.leaf.paragraphs[(shown.clause ?? 0) + 1];
  return (
    <div class="w-clause" data-box>
      {heading && <h1>{heading}</h1>}
      <Words shown={shown} pointer={pointer} clause={clause} />
      {next && <p class="w-after">{textOf(next)}</p>}
    </div>
  );
}

/** Only this is drawn anew while the pointer moves. */
function Words({ shown, pointer, clause }: PageProps & { clause: Paragraph }): JSX.Element {
  const pointed = wordAt(clause, spotOf(pointer.value, shown));
  return <p class="w-words">{clause.map(([word], place) => <><span class={place === pointed ? "w-pointed" : undefined}>{word}</span>{" "}</>)}</p>;
}

function Printed({ shown, pointer, clause }: PageProps & { clause: Paragraph | undefined }): JSX.Element {
  const { picture, width, height } = shown.leaf;
  const [across, down] = [width / GRID, height / GRID];
  const [x, y, wide, high] = clause?.length ? frameOf(clause) : portionIn(shown.leaf, shown).box;
  const part = { x: x * across, y: y * down, width: wide * across, height: high * down };
  const box = Object.values(part).join(" ");
  const rem = Math.max(part.width / WIDE, part.height / HIGH);
  const spot = spotOf(pointer.value, shown);
  return (
    <svg class="w-printed" viewBox={box} role="img" aria-label={clause ? textOf(clause) : say("present.page", { page: shown.page })}>
      <svg {...part} viewBox={box}>
        <image href={picture} width={width} height={height} />
        {spot && <circle class="w-ring" r={1.6 * rem} stroke-width={0.4 * rem} style={{ transform: `translate(${spot.x * across}px, ${spot.y * down}px)` }} />}
      </svg>
    </svg>
  );
}
