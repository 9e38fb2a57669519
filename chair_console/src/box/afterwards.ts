/** After a verifiable vote: its trackers back on the wall, and the end of the committee's keys. */

import type { StepKind } from "../../../hub/client/protocol.ts";
import { type NextAct, STEP } from "../act.ts";
import { asks } from "../asking.ts";
import { type Facts, inGroup, itemOf, nextToSpeak } from "../facts.ts";
import { stepsOf } from "../guidance.ts";
import type { Phase } from "../phase.ts";
import { following, voteRuns } from "../scenes.ts";
import { consequences } from "../ways-on.ts";
import { due } from "./lead.ts";
import type { BoxWay } from "./ways.ts";

const TO_A_BALLOT: ReadonlySet<StepKind> = new Set(["counting_board", "secret_vote", "plan_election", "nominate", "close_list", "election_ballot", "name_persons", "relief", "repeat"]);
const AT_REST: ReadonlySet<Phase> = new Set(["declared", "item", "idle", "over"]);

/** Undefined where there are no keys, or a box still needs them. */
export function discharging(f: Facts): BoxWay | undefined {
  const stage = f.box?.sealing?.stage;
  if (stage === undefined || stage === "discharged" || inGroup(f) || (f.vote?.verifiable && voteRuns(f))) return undefined;
  const label = ["desk.box.discharge"] as const;
  return { label, does: asks({ title: label, consequence: ["desk.box.discharge_then"], danger: label, run: () => ({ do: "DischargeKeys" }) }) };
}

export function recalling(f: Facts): BoxWay | undefined {
  if (f.scene?.kind === "trackers") return { label: ["desk.box.hide_trackers"], does: following(f) };
  if (!f.vote?.verifiable || f.vote.stage !== "declared" || (f.wall && f.wall.vote !== f.vote.id)) return undefined;
  return { label: ["desk.box.show_trackers"], does: { command: { do: "ShowScene", kind: "trackers", vote: f.vote.id, style: f.scene?.style ?? "bars" } } };
}

/** A member in the hall has still to wipe a key, and the queue can spare its place. */
export function awaitsWiping(f: Facts, phase: Phase): boolean {
  const { stage, members = {} } = f.box?.sealing ?? {};
  const kept = stage === "discharged" && Object.values(members).some((one) => one.present && one.confirmed && !one.wiped);
  return kept && AT_REST.has(phase) && !inGroup(f) && nextToSpeak(f) === undefined;
}

function ballotDue(f: Facts, phase: Phase): boolean {
  const ahead = (f.desk?.ahead?.items ?? []).some((id) => itemOf(f, id)?.kind === "personnel");
  const follows = phase === "declared" && consequences(f.vote).length > 0;
  return phase !== "over" && (ahead || follows || stepsOf(f).some(({ kind }) => TO_A_BALLOT.has(kind)));
}

export function afterBox(f: Facts, phase: Phase): NextAct | undefined {
  if (!AT_REST.has(phase)) return undefined;
  const back = f.scene?.kind === "trackers" && recalling(f);
  if (back) return { ...due(back, ["desk.box.showing"]), icon: "screen" };
  const way = discharging(f);
  const act = `${STEP}discharge:${f.box?.sealing?.id ?? ""}:${Object.keys(f.box?.past ?? {}).length}`;
  const speaksFirst = phase === "declared" ? nextToSpeak(f)?.kind === "point_of_order" : nextToSpeak(f) !== undefined;
  if (way === undefined || speaksFirst || ballotDue(f, phase) || f.passedOver?.has(act)) return undefined;
  return { ...due(way, ["desk.box.none_due"]), act };
}
