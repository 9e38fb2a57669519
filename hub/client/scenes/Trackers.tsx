/** A closed verifiable box: its ballots and code, whose key is turned, and every tracker, page by page. */

import type { JSX } from "preact";
import { grouped } from "../box/codes.ts";
import { text } from "../catalogue.ts";
import type { VoteBoxShape, VotePart } from "../protocol.ts";
import { sayBallot } from "../sheet-words.ts";
import { ballotWords, boxOf, objectionWords, waitWords } from "./box-facts.ts";
import { BoxCode, VerifyCode } from "./BoxStrip.tsx";
import { nameOf } from "./facts.ts";
import { inTurn, trackerPage } from "./tracker-pages.ts";
import { type SceneProps, Wall } from "./Wall.tsx";
import { say } from "./words.ts";

export function Trackers({ picture, now }: SceneProps): JSX.Element | null {
  const vote = picture.scene?.vote;
  const box = boxOf(picture.box, vote);
  if (vote === undefined || box?.trackers === undefined) return null;
  const { from, to, page, pages } = trackerPage(box.trackers.length, picture.scene, now.value);
  return (
    <Wall picture={picture} now={now} name="trackers" title={`${say("hall.box.trackers")} · ${sayBallot("ballots.page", { page, pages })}`}>
      <ul class="w-code">{box.trackers.slice(from, to).map((one) => <li key={one}>{grouped(one)}</li>)}</ul>
      <div class="w-ends"><State picture={picture} now={now} vote={vote} box={box} /><VerifyCode picture={picture} election={box.election} /></div>
      <p class="w-quiet">{text("words.unreviewed")}</p>
    </Wall>
  );
}

function State({ picture, now, vote, box }: SceneProps & { vote: VotePart; box: VoteBoxShape }): JSX.Element {
  // Numbered, because only two have room at a time.
  const names = inTurn(box.turned.map((person, index) => `(${index + 1}) ${nameOf(picture.people, person)}`), 2, now.value).join(", ");
  const [objection] = inTurn(objectionWords(box, picture.people), 1, now.value);
  return (
    <div>
      <p>{ballotWords(vote)}</p>
      <BoxCode code={box.code ?? ""} />
      <b class="w-gilt">{vote.halt?.missing ? say("hall.halted_quorum") : waitWords(box)}</b>
      {names && <p class="w-short-line">{say("hall.box.turned", { count: box.turned.length, names })}</p>}
      <p class={objection ? "w-gilt" : "w-quiet"}>{objection ?? say("hall.box.scan")}</p>
    </div>
  );
}
