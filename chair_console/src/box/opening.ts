/** From a prepared verifiable vote to its opening, through each obstacle that the hub names. */

import type { BoxPart, SealingShape, VotePart } from "../../../hub/client/protocol.ts";
import { faultWords, membersOf } from "../../../hub/client/scenes/box-facts.ts";
import type { NextAct } from "../act.ts";
import { asks } from "../asking.ts";
import { boardMissing, choosingBoard } from "../committee.ts";
import { type Facts, isHere } from "../facts.ts";
import { discreet } from "../privacy.ts";
import { type Phrase, reasonText, say } from "../words.ts";
import { type BoxLead, awaiting, due, named } from "./lead.ts";
import { maySeal, membersHere, onPaper, sealAgain } from "./ways.ts";

/** `usual` is what the key would do for any other vote. */
export function toOpening(f: Facts, vote: VotePart, { obstacle, sealing, keyless }: BoxPart, usual: NextAct): BoxLead {
  if (obstacle === "box_off") return { act: due(onPaper(f, vote), ["desk.box.off"]), advice: reasonText(obstacle), trouble: true };
  if (obstacle === "box_needs_committee" || boardMissing(f, vote)) return { act: choosingBoard(f, vote), advice: reasonText("box_needs_committee") };
  if (obstacle === "box_members_absent") return shortOfMembers(f, reasonText(obstacle));
  if (obstacle === "box_not_sealed" || sealing === undefined) return unsealed(f, sealing);
  if (obstacle === "box_being_sealed") return beingSealed(f, sealing);
  if (obstacle === "box_keys_missing") return shortOfMembers(f, reasonText(obstacle));
  if (usual.mode === "locked") return { act: usual, advice: usual.bold, trouble: true };
  if (obstacle === undefined) return sealed(f, vote, sealing, keyless, usual);
  const act = awaiting(["desk.box.await_tablets"], ["desk.box.keyless_count", { count: keyless.length }]);
  return { act, advice: reasonText(obstacle), trouble: true, aloud: ["desk.box.aloud_tablets"] };
}

function shortOfMembers(f: Facts, advice: BoxLead["advice"]): BoxLead {
  const away = (f.desk?.committee?.members ?? []).filter((person) => !isHere(f, person));
  if (maySeal(f)) return { act: due(sealAgain(f), ["desk.box.with_those_here"]), advice, trouble: true };
  return { act: awaiting(["desk.box.await_members"], named(f, away, 2)), advice, trouble: true, aloud: ["desk.box.aloud_return", { names: named(f, away) }] };
}

function unsealed(f: Facts, sealing: SealingShape | undefined): BoxLead {
  const fault = sealing?.stage === "broken" && faultWords(sealing);
  if (fault) return { act: due(sealAgain(f), ["desk.box.failed"]), advice: ["desk.box.broken", { fault }], trouble: true, aloud: ["desk.box.aloud_broken"] };
  return {
    act: due({ label: ["desk.box.seal"], does: { command: { do: "BeginSealing" } } }, reasonText("box_not_sealed")),
    advice: ["desk.box.seal_advice"], aloud: ["desk.box.aloud_seal", { names: named(f, membersHere(f), Infinity) }],
  };
}

function beingSealed(f: Facts, sealing: SealingShape): BoxLead {
  const late = membersOf(sealing).filter(({ mood }) => mood !== "done").map(({ person }) => person);
  const gone = late.filter((person) => !sealing.members[person]?.present);
  if (gone.length > 0) return shortOfMembers(f, ["desk.box.member_left", { names: named(f, gone) }]);
  const advice: Phrase = ["desk.box.await_advice", { names: named(f, late) }];
  const names = named(f, late, 2);
  if (sealing.stage !== "confirming") return { act: awaiting(["desk.box.await_keys"], names), advice, aloud: ["desk.box.aloud_keys"] };
  return { act: awaiting(["desk.box.read_fingerprint"], names), advice, aloud: ["desk.box.aloud_compare"], code: sealing.fingerprint };
}

function sealed(f: Facts, vote: VotePart, sealing: SealingShape, keyless: readonly string[], usual: NextAct): BoxLead {
  const read = { aloud: ["desk.box.aloud_sealed", { title: vote.title }], code: sealing.fingerprint } as const;
  if (keyless.length === 0) return { ...read, act: usual, advice: ["desk.box.all_ready"] };
  const bold: Phrase = ["desk.box.keyless_count", { count: keyless.length }];
  const advice: Phrase = ["desk.box.keyless_advice", { names: named(f, keyless) }];
  // The question takes the place of the held key that warns of making a closed matter public.
  const consequence = [say(...advice), ...(discreet(f, usual).mode === "allowed" ? [say("desk.makes_public_then")] : [])].join(" ");
  const does = asks({ title: bold, consequence, danger: ["desk.box.open_anyway"], run: () => ({ do: "OpenVote", vote: vote.id }) });
  const reason: Phrase = ["desk.roll_seconds", { count: vote.present - keyless.length, seconds: vote.seconds }];
  return { ...read, act: { ...usual, act: `${usual.act}:keyless`, reason, bold, does }, advice, trouble: true };
}
