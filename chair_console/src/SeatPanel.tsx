/** The hall as the presidium sees it, or a group's members; a seat is a shortcut to the person on it. */

import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { Key } from "../../hub/client/parts/Key.tsx";
import { SeatLegend, SeatMark, seatWords } from "../../hub/client/parts/SeatMark.tsx";
import { SeatPlan } from "../../hub/client/parts/SeatPlan.tsx";
import type { Desk } from "./desk.ts";
import { inGroup, nameOf } from "./facts.ts";
import { planOf } from "../../hub/client/scenes/plan.ts";
import { membersOf } from "./room.ts";
import { legendOf, personStates, seatStates } from "./seats.ts";
import { titleFills } from "./Stage.tsx";

const NO_SEATS = { hall: [], presidium: [], sites: [] };

export function SeatPanel({ desk }: { desk: Desk }): JSX.Element | null {
  const f = desk.facts.value;
  const phase = desk.phase.value;
  if (titleFills(f, phase)) return null;
  return (
    <section class="pn hallplan">
      {inGroup(f) ? <Members desk={desk} /> : <Hall desk={desk} />}
      <SeatLegend entries={legendOf(f, phase)} />
    </section>
  );
}

function Hall({ desk }: { desk: Desk }): JSX.Element {
  const f = desk.facts.value;
  const plan = useMemo(() => (f.plan && f.session ? planOf(f.plan, f.people, f.session) : NO_SEATS), [f.plan, f.people, f.session]);
  return (
    <div class="pl">
      <SeatPlan
        plan={plan} view="chair"
        stateOf={seatStates(f, desk.phase.value)}
        nameOf={({ person }) => nameOf(f, person)}
        onSeat={({ person }) => person !== undefined && desk.show("person", person)}
      />
    </div>
  );
}

/** A group sits in a room of which there is no plan: its members stand there by name. */
function Members({ desk }: { desk: Desk }): JSX.Element {
  const f = desk.facts.value;
  const stateOf = personStates(f, desk.phase.value);
  return (
    <ul class="pl members">
      {membersOf(f).map(({ id, name }) => (
        <li key={id}>
          <Key look="plain" label={`${name}, ${seatWords(stateOf(id))}`} onPress={() => desk.show("person", id)}><SeatMark state={stateOf(id)} />{name}</Key>
        </li>
      ))}
    </ul>
  );
}
