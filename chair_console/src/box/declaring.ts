/** From an open verifiable vote to its declaration, through all that its box can wait for. */

import { FEWEST_BALLOTS } from "../../../hub/client/box/limits.ts";
import type { BoxWait, VoteBoxShape, VotePart } from "../../../hub/client/protocol.ts";
import { membersOf, objectionWords, waitWords } from "../../../hub/client/scenes/box-facts.ts";
import { secondsUntilAllShown } from "../../../hub/client/scenes/tracker-pages.ts";
import { type NextAct, STEP } from "../act.ts";
import { asks } from "../asking.ts";
import type { Facts } from "../facts.ts";
import { following } from "../scenes.ts";
import { say } from "../words.ts";
import { unissuedDecide } from "./decisive.ts";
import { type BoxLead, awaiting, due, named } from "./lead.ts";
import { voteAgain } from "./ways.ts";

export function toDeclaring(f: Facts, vote: VotePart, box: VoteBoxShape, usual: NextAct): BoxLead {
  if (vote.stage === "open") return casting(f, box, vote.pressed < FEWEST_BALLOTS ? { ...usual, reason: ["desk.box.too_few_yet", { least: FEWEST_BALLOTS }] } : usual);
  if (box.code === undefined) return { act: usual, advice: usual.bold };
  const ballots = { issued: box.issued, returned: vote.pressed };
  const read = { aloud: ["desk.box.aloud_closed", ballots], code: box.code } as const;
  const close = unissuedDecide(vote) ? say("desk.box.decisive", { count: box.unissued.length }) : "";
  if (box.wait === undefined) return { ...read, ...opened(f, box, questioned(f, box, usual, close)), ...(close ? { advice: close, trouble: true } : {}) };
  if (box.missing === 0) return { ...read, act: usual, advice: usual.bold };
  return { ...read, ...locked(f, vote, box, box.wait), ...(box.wait === "keys" ? { aloud: ["desk.box.aloud_turn", ballots] } : {}) };
}

function casting(f: Facts, { issued, unissued, challenges }: VoteBoxShape, usual: NextAct): BoxLead {
  const lead: BoxLead = { act: usual.mode === "now" ? usual : { ...usual, small: ["desk.box.waiting"] }, advice: ["desk.box.lot_advice", { count: challenges }], aloud: ["desk.box.aloud_open", { issued }] };
  if (unissued.length === 0) return lead;
  const act: NextAct = { ...lead.act, small: ["desk.box.mind"], bold: ["desk.box.unissued_count", { count: unissued.length }] };
  return { ...lead, act: usual.mode === "now" ? { ...act, reason: ["desk.box.all_returned", { issued }] } : act, advice: ["desk.box.unissued_advice", { names: named(f, unissued, 3) }], trouble: true };
}

function locked(f: Facts, vote: VotePart, box: VoteBoxShape, wait: BoxWait): BoxLead {
  const late = membersOf(f.box?.sealing, box).filter(({ state }) => state === (wait === "keys" ? "unturned" : "absent")).map(({ person }) => person);
  const act = wait === "keys" || wait === "keys_absent" ? awaiting(waitWords(box), named(f, late, 2)) : due(voteAgain(f, vote), waitWords(box));
  return { act, advice: [`desk.box.wait.${wait}`, { names: named(f, late), missing: box.missing }], trouble: wait !== "keys" };
}

/** An objection outlasts the opening of the box by the other members. `close` warns that those without a ballot matter. */
function questioned(f: Facts, box: VoteBoxShape, usual: NextAct, close: string): NextAct {
  const objections = objectionWords(box, f.people).join("; ");
  if (objections === "" && close === "") return usual;
  const title = objections ? (["desk.box.objected"] as const) : (["desk.box.unissued_count", { count: box.unissued.length }] as const);
  const does = asks({
    title, consequence: `${objections && say("desk.box.objected_then", { objections })} ${close}`.trim(), danger: ["desk.box.declare_anyway"],
    run: () => ({ do: "DeclareResult", vote: box.vote }),
  });
  return { ...usual, act: `${usual.act}:objected`, bold: title, does };
}

/** Declaring takes the trackers off the wall, so the key waits for their first round; held, it acts at once. */
function opened(f: Facts, box: VoteBoxShape, declare: NextAct): BoxLead {
  const show = `${STEP}trackers:${box.vote}`;
  const kept = f.wall !== undefined && f.wall.vote !== box.vote;
  const onWall = f.scene?.vote?.id === box.vote;
  if (kept || (!onWall && f.passedOver?.has(show))) return { act: declare, advice: ["desk.box.no_wall"] };
  if (!onWall) return { act: { ...due({ label: ["desk.box.show_trackers"], does: following(f) }, ["desk.box.wall_elsewhere"]), act: show }, advice: ["desk.box.wall_elsewhere"] };
  const seconds = secondsUntilAllShown(box.trackers?.length ?? 0, f.scene, f.now);
  if (seconds === 0) return { act: declare, advice: ["desk.box.all_shown"] };
  return {
    act: { ...declare, mode: "allowed", label: ["desk.box.declare_early"], reason: ["words.clock_seconds_left", { seconds }], small: ["desk.box.waiting"], bold: ["desk.box.showing"] },
    advice: ["desk.box.showing_advice"],
  };
}
