/** When the desk proposes a show of hands instead of a vote on devices. */

import { forRecord } from "../../hub/client/catalogue.ts";
import type { Command, PrepareVote, VotePart } from "../../hub/client/protocol.ts";
import { type NextAct, DUE, STEP } from "./act.ts";
import { asks } from "./asking.ts";
import { type Facts, delegatesOf, isHere } from "./facts.ts";
import { takesFigures } from "./middle.ts";
import { type Phrase, say } from "./words.ts";

/** Beyond this share of those present, entering their spoken choices takes longer than counting hands. */
const MAX_WITHOUT_DEVICE = 1 / 4;

/** Counts the members present, and those with a device. One that has lost its link may only be asleep. */
function countDevices(f: Facts): { count: number; present: number } {
  const owners = new Set([...Object.values(f.screens).map(({ person }) => person), ...Object.keys(f.lost)]);
  const present = delegatesOf(f).filter(({ id }) => isHere(f, id));
  // A live desk always finds itself. A replay knows of no devices, and must claim nothing about them.
  const unknown = owners.size === 0 || f.connectionsUnknown === true;
  return { count: present.filter(({ id }) => unknown || owners.has(id)).length, present: present.length };
}

/** The last result is the desk's memory, so that every desk agrees and a reload forgets nothing. */
export function proposesHands(f: Facts): boolean {
  const { count, present } = countDevices(f);
  if (count === present) return false;
  const results = (f.votes?.order ?? [])
    .flatMap((id) => f.votes?.votes[id] ?? [])
    .filter(({ stage, form }) => stage === "declared" && (form === "hands" || form === "named"));
  if (f.session?.host !== undefined || results.at(-1)?.form === "hands") return true;
  return 2 * count <= (f.attendance?.total ?? 0) || present - count > present * MAX_WITHOUT_DEVICE;
}

/** Warns of a named vote that would fail even if every device voted in favour. */
export function deviceWarning(f: Facts, vote: VotePart): Phrase | undefined {
  const devices = countDevices(f);
  const tooFew = Math.max(devices.count, vote.pressed) < Math.min(vote.needed, devices.present);
  return vote.form === "named" && vote.sheet === undefined && tooFew ? ["desk.few_devices", devices] : undefined;
}

function repeatCommand({ id, title, item, rule, about }: VotePart): PrepareVote {
  return {
    do: "PrepareVote",
    title,
    form: "hands",
    rule: rule.id,
    repeats: id,
    ...(item === undefined ? {} : { item }),
    ...(about === undefined ? {} : { about }),
  };
}

/** Adapts a vote whose form nobody has chosen. The hub's rules do not know which devices are connected. */
export function withProposedForm(f: Facts, command: Command): Command {
  if (command.do === "PrepareVote" && (command.form ?? "named") === "named" && proposesHands(f))
    return { ...command, form: "hands" };
  if (command.do === "RepeatVote" && command.vote === f.vote?.id && deviceWarning(f, f.vote) !== undefined)
    return repeatCommand(f.vote);
  return command;
}

export function byHandsStep(vote: VotePart): string {
  return `${STEP}hands:${vote.id}`;
}

/** Offered before declaring a vote in which too few could take part. The chair may skip it. */
export function repeatByHands(f: Facts, vote: VotePart): NextAct | undefined {
  const act = byHandsStep(vote);
  const warning = deviceWarning(f, vote);
  if (warning === undefined || f.passedOver?.has(act) === true) return undefined;
  const reason = forRecord(() => say("desk.few_devices_reason"));
  // Opening asks a question of its own if it replaces a result or may reveal a closed matter.
  const opens = vote.replaces === undefined && f.wall === undefined;
  const does = asks({
    title: ["desk.ask_repeat_by_hands"],
    consequence: ["desk.ask_repeat_by_hands_then", { title: vote.title, reason }],
    danger: ["desk.repeat_by_hands"],
    run: () => ({ do: "AnnulVote", vote: vote.id, reason }),
    after: [
      repeatCommand(vote),
      ...(opens ? [(recorded: number): Command => ({ do: "OpenVote", vote: String(recorded) })] : []),
    ],
  });
  return { mode: "now", act, icon: "hand", label: ["desk.repeat_by_hands"], small: DUE, bold: warning, does };
}

/** A first count of one room is typed in the middle of the desk. Remote places and recounts need the dialog. */
export function countsInline(f: Facts, vote: VotePart): boolean {
  return (
    vote.form === "hands" &&
    vote.afar === undefined &&
    vote.entry === undefined &&
    !takesFigures(vote) &&
    f.may("EnterHands")
  );
}
