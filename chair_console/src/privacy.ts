/** After a closed time the wall knows less than the desk: what it shows, and which act would tell it more. */

import type { Command, WallPart } from "../../hub/client/protocol.ts";
import type { Picture } from "../../hub/client/scenes/picture.ts";
import type { NextAct } from "./act.ts";
import type { Asking, Doing } from "./asking.ts";
import { type Facts, itemOf } from "./facts.ts";
import { say, told } from "./words.ts";

/** The desk's own picture, with what the wall has in place of what the desk has. */
export function asOnWall(picture: Picture, wall: WallPart | undefined): Picture {
  if (wall === undefined) return picture;
  const { hidden, agenda, floor, questioning, proceedings, groups, versions, elections, box } = wall;
  return { ...picture, session: picture.session && { ...picture.session, hidden }, agenda, floor, questioning, proceedings, groups, versions, elections, box };
}

/** What would make a closed matter public says so, and has to be held: it can't be taken back. */
export function discreet(f: Facts, act: NextAct): NextAct {
  const command = act.does && "command" in act.does ? act.does.command : undefined;
  if (f.wall === undefined || f.wall.hidden || command === undefined || act.mode === "locked") return act;
  if (command.do === "DeclareResult" && f.wall.vote !== command.vote) return { ...act, bold: ["desk.result_stays_private"] };
  return tells(f, f.wall, command) ? { ...act, mode: "allowed", bold: ["desk.makes_public"], does: { command, warned: true } } : act;
}

/** Any other key asks first, since it has no room for the warning and is not held. */
export function warily(f: Facts, does: Doing): Doing {
  if ("open" in does && does.open.is === "ask") return { open: { is: "ask", asking: warned(f, does.open.asking) } };
  if (!("command" in does) || does.warned || f.wall === undefined || f.wall.hidden || !tells(f, f.wall, does.command)) return does;
  const run = (): Command => does.command;
  return { open: { is: "ask", asking: { title: ["desk.makes_public"], consequence: ["desk.makes_public_then"], danger: ["desk.makes_public_do"], run } } };
}

/** The question before another item begins takes the warning in. */
function warned(f: Facts, asking: Asking): Asking {
  const command = asking.run("");
  if (command.do !== "StartItem" || f.wall === undefined || f.wall.hidden || !tells(f, f.wall, command)) return asking;
  return { ...asking, consequence: `${told(asking.consequence)} ${say("desk.makes_public_then")}` };
}

function tells(f: Facts, wall: WallPart, command: Command): boolean {
  const isKept = (id: string | undefined): boolean => itemOf(f, id)?.title !== wall.agenda?.items[id ?? ""]?.title;
  switch (command.do) {
    case "OpenVote": return wall.vote !== command.vote;
    case "StartItem": return isKept(command.item);
    case "GiveFloor": return isKept(f.agenda?.under_way) || f.floor?.queue[command.request]?.question !== wall.floor?.queue[command.request]?.question;
    case "GiveFloorTo": return isKept(f.agenda?.under_way);
    case "ShowScene": return f.groups?.summaries[command.summary ?? ""]?.at !== wall.groups?.summaries[command.summary ?? ""]?.at;
    case "GiveAnswer": return wall.questioning?.questions[command.question] === undefined;
    default: return false;
  }
}
