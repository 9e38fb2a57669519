/** "Đổi người": the page on which somebody else takes this desk with card and PIN, and when the desk leads there. */

import { effect } from "@preact/signals";
import type { Live } from "../../hub/client/live.ts";
import { type NextAct, DUE } from "./act.ts";
import type { Doing } from "./asking.ts";
import { type Facts, inGroup, nameOf, presidingOf } from "./facts.ts";

export const CHANGE_PERSON: Doing = { open: { is: "changePerson" } };

/** Only in the council's hall does the chair change with the person. */
export function inCouncilHall(f: Facts): boolean {
  return f.session?.host === undefined && !inGroup(f);
}

export function changePersonPath(f: Facts, session: number | undefined): string {
  return inCouncilHall(f) && session !== undefined ? `/sign-in/change?session=${session}` : "/sign-in/change";
}

/** While whoever presides has no desk, that of another member of the presidium asks for their card. */
export function awaitingChair(f: Facts): NextAct | undefined {
  const chair = presidingOf(f, "hall");
  const leads = f.own?.roles.includes("presidium") === true && f.own.person !== chair;
  if (chair === undefined || !leads || !inCouncilHall(f) || f.session?.stage !== "open") return undefined;
  const desks = Object.values(f.screens).filter(({ kind, link }) => kind === "desk" && link !== "lost");
  // The list is empty until the hub has sent it.
  if (desks.length === 0 || desks.some(({ person }) => person === chair)) return undefined;
  return {
    mode: "now",
    act: `change_person:${chair}`,
    icon: "people",
    reason: ["desk.card_and_pin"],
    label: ["desk.change_person"],
    small: DUE,
    bold: ["desk.chair_has_no_desk", { name: nameOf(f, chair) }],
    does: CHANGE_PERSON,
  };
}

/** An outgoing chair loses the desk by handing over, so it goes on to the successor's card. */
export function followHandOver(live: Live, facts: () => Facts): void {
  let path: string | undefined;
  effect(() => {
    const f = facts();
    if (live.link.value.ended === "not_allowed") {
      if (path !== undefined && !live.link.value.suspended) location.replace(path);
    } else if (f.own !== undefined) {
      path =
        f.own.roles.includes("presiding") && inCouncilHall(f)
          ? changePersonPath(f, live.welcome.value?.session)
          : undefined;
    }
  });
}
