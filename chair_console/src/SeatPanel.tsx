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
import { legendOf, personStates, remoteWords, seatStates, troublesOf } from "./seats.ts";
import { Side } from "./Side.tsx";
import { titleFills } from "./Stage.tsx";
import { say } from "./words.ts";

const NO_SEATS = { hall: [], presidium: [], sites: [] };

export function SeatPanel({ desk }: { desk: Desk }): JSX.Element | null {
  const f = desk.facts.value;
  const phase = desk.phase.value;
  if (titleFills(f, phase)) return null;
  const troubles = troublesOf(f, phase);
  const remote = inGroup(f) ? undefined : remoteWords(f);
  return (
    <section class="pn hallplan">
      {inGroup(f) ? <Members desk={desk} /> : <Hall desk={desk} />}
      {troubles.length > 0 && <SeatLegend entries={troubles} />}
      {remote && <Key look="plain" class="line" icon="next" iconLast onPress={() => desk.show("afar")}><span>{remote}</span></Key>}
    </section>
  );
}

/** What each sign on the plan means in this phase, and how many seats have it. */
export function LegendPanel({ desk }: { desk: Desk }): JSX.Element {
  return <Side desk={desk} title={say("desk.legend")}><SeatLegend entries={legendOf(desk.facts.value, desk.phase.value)} /></Side>;
}

function Hall({ desk }: { desk: Desk }): JSX.Element {
  const f = desk.facts.value;
  const plan = useMemo(() => (f.plan && f.session ? { ...planOf(f.plan, f.people, f.session), sites: [] } : NO_SEATS), [f.plan, f.people, f.session]);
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
