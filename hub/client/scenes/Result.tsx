/** A declared result: what was decided, by which share, and the three counts, if wanted beside the seats. */

import type { JSX } from "preact";
import { countsSeen } from "../figures.ts";
import { draftOfPart, matterOf } from "../matter.ts";
import { ChoiceCounts, OtherCounts } from "../parts/ResultCounts.tsx";
import { Verdict } from "../parts/Verdict.tsx";
import { HallSeats } from "./HallSeats.tsx";
import { Matter, Question } from "./Matter.tsx";
import type { Picture } from "./picture.ts";
import { revealed } from "./plan.ts";
import { type SceneProps, Wall } from "./Wall.tsx";

/** Seats are shown only where the hall may know how each voted, and has a plan. */
function showsSeats({ scene, plan }: Picture): boolean {
  return scene?.style === "seats" && scene.vote?.choices !== undefined && Object.keys(plan?.seats ?? {}).length > 0;
}

export function Result({ picture, now }: SceneProps): JSX.Element | null {
  const vote = picture.scene?.vote;
  const counts = vote && countsSeen(vote);
  if (!vote?.result || !counts) return null;
  const seats = showsSeats(picture);
  const { kind, lines } = matterOf(picture, vote);
  return (
    <Wall picture={picture} now={now} name="result" vote={vote} steps={9} class={`as-${seats ? "seats" : "numbers"}${lines.length > 0 ? " w-listed" : ""}`}>
      <Matter vote={vote} lines={lines} now={now}>
        <Question vote={vote} kind={[draftOfPart(picture, vote), kind].filter(Boolean).join(" · ")} />
      </Matter>
      <div class="w-box">
        <div class="w-verdict" data-box><Verdict vote={vote} result={vote.result} inFavour={counts.for} /></div>
        {seats && <HallSeats picture={picture} stateOf={revealed(vote, picture.people, picture.attendance)} />}
      </div>
      <ChoiceCounts counts={counts} />
      <OtherCounts counts={counts} without="words.unissued" />
    </Wall>
  );
}
