/** What changes for one person during a sitting, asked once: where they attend, and that their mandate ends. */

import type { PersonShape } from "../../hub/client/protocol.ts";
import type { Asking } from "./asking.ts";
import type { Facts } from "./facts.ts";

/** Home from the hall; back into the hall from home. */
export function changePlace(f: Facts, { id, name, room }: PersonShape): Asking {
  const home = room !== "home" || f.attendance?.people[id]?.kind === "present" || f.attendance?.people[id]?.kind === "late";
  return {
    title: [home ? "desk.ask_home" : "desk.ask_hall", { name }],
    consequence: [home ? "desk.ask_home_then" : "desk.ask_hall_then"],
    danger: [home ? "desk.to_home" : "desk.to_hall"],
    run: () => ({ do: "AttendFromHome", person: id, home }),
  };
}

export function endMandate({ id, name }: PersonShape): Asking {
  return {
    title: ["desk.ask_end_mandate", { name }],
    consequence: ["desk.ask_end_mandate_then"],
    reason: "required",
    danger: ["desk.end_mandate"],
    run: (reason) => ({ do: "EndMandate", person: id, reason }),
  };
}
