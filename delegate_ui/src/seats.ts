/** What each seat tells a delegate: who is here, asks or speaks; once it is declared and may be seen, how each voted. */

import type { Seat, SeatFacts, SeatState } from "../../hub/client/parts/seats.ts";
import { seatState } from "../../hub/client/parts/seats.ts";
import type { AttendanceKind, Parts, PeoplePart } from "../../hub/client/protocol.ts";
import { waitingIn } from "../../hub/client/scenes/waiting.ts";
import { isShutOut } from "../../hub/client/shut-out.ts";

const HERE: ReadonlySet<AttendanceKind | undefined> = new Set(["present", "late", "online", "behalf"]);

type Shown = { readonly [N in "attendance" | "floor" | "vote"]: Parts[N] | undefined };

export function stateOf(shown: Shown, people?: PeoplePart): (seat: Seat) => SeatState {
  const facts = revealed(shown) ? voted : talking;
  const phase = revealed(shown) ? "declared" : "talk";
  return ({ person }) => {
    if (person === undefined) return seatState(undefined, phase);
    const suspended = people?.people[person]?.suspended === true;
    return seatState({ ...facts(person, shown), shutOut: isShutOut(shown.attendance, person), suspended }, phase);
  };
}

/** How each voted is before these eyes, until somebody speaks. */
export function revealed({ vote, floor }: Shown): boolean {
  return vote?.stage === "declared" && vote.choices !== undefined && floor?.speech === undefined;
}

function talking(person: string, { attendance, floor }: Shown): SeatFacts {
  const place = waitingIn(floor).findIndex((one) => one.person === person);
  return {
    present: HERE.has(attendance?.people[person]?.kind),
    speaking: floor?.speech?.person === person,
    ...(place >= 0 ? { asking: place + 1 } : {}),
  };
}

/** Present is who was on the vote's roll, whoever has come or gone since. */
function voted(person: string, { vote }: Shown): SeatFacts {
  const choice = vote?.choices?.[person];
  const unreached = vote?.unreached_people?.[person] === "cut_off";
  return { present: vote?.roll?.includes(person) ?? choice !== undefined, unreached, ...(choice ? { choice } : {}) };
}
