/** The members who hold keys, as a list of the right column. */

import { boxOf, membersOf, stateWord } from "../../../hub/client/scenes/box-facts.ts";
import type { Facts } from "../facts.ts";
import type { Row } from "../lists.ts";

const LEADS = { done: { icon: "done" }, awaited: { icon: "clock" }, trouble: { icon: "danger", loss: true } } as const;

export function holders(f: Facts): readonly Row[] {
  return membersOf(f.box?.sealing, f.vote?.stage === "declared" ? undefined : boxOf(f.box, f.vote)).map((one) => ({
    person: one.person, name: one.name, lead: LEADS[one.mood],
    facts: [stateWord(one), ...(one.person in f.lost ? [["desk.box.device_lost"] as const] : [])],
  }));
}
