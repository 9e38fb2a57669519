/** Who is in the hall, how many that is, and whether the council can sit. */

import type { JSX } from "preact";
import { text } from "../catalogue.ts";
import { place } from "../parts/bars.ts";
import { CombTally } from "../parts/CombTally.tsx";
import { Icon } from "../parts/Icon.tsx";
import type { AttendancePart } from "../protocol.ts";
import { delegatesShutOut } from "../shut-out.ts";
import { attendingRemotely } from "./facts.ts";
import { HallSeats } from "./HallSeats.tsx";
import { presence } from "./plan.ts";
import { type SceneProps, Wall } from "./Wall.tsx";
import { say } from "./words.ts";

export function Attendance({ picture, now }: SceneProps): JSX.Element {
  const roll = picture.attendance;
  return (
    <Wall picture={picture} now={now} name="attendance" steps={3}>
      <div class="w-box w-halves">
        <div class="w-figures" data-box>
          <div class="w-kind">{say("hall.attendance")}</div>
          <div class="w-big">{roll?.present ?? 0}<i>/{roll?.total ?? 0}</i></div>
          <p class="w-group">{say("hall.present", { count: roll?.total ?? 0 })}</p>
          {roll && <Quorum roll={roll} />}
          {roll && <Apart roll={roll} picture={picture} />}
        </div>
        <HallSeats picture={picture} stateOf={presence(picture)} />
      </div>
      {roll && <Comb roll={roll} />}
    </Wall>
  );
}

function Quorum({ roll }: { roll: AttendancePart }): JSX.Element {
  return (
    <p class={roll.quorate ? "w-quorum" : "w-quorum w-lacking"}>
      <Icon name={roll.quorate ? "done" : "refuse"} />
      {say(roll.quorate ? "hall.quorate" : "hall.not_quorate")}
    </p>
  );
}

function Apart({ roll, picture }: { roll: AttendancePart } & Pick<SceneProps, "picture">): JSX.Element {
  const { atSites, atHome } = attendingRemotely(roll, picture.people);
  return (
    <p class="w-apart">
      <span>{text("words.absent")} <b>{roll.absent}</b></span>
      {delegatesShutOut(roll) > 0 && <span>{text("words.seat_shut_out")} <b>{delegatesShutOut(roll)}</b></span>}
      {(roll.suspended ?? 0) > 0 && <span>{text("words.seat_suspended")} <b>{roll.suspended}</b></span>}
      {atSites > 0 && <span>{say("hall.at_sites")} <b>{atSites}</b></span>}
      {atHome > 0 && <span>{text("words.at_home")} <b>{atHome}</b></span>}
    </p>
  );
}

/** One tooth for each delegate, with the mark where the quorum is reached. */
function Comb({ roll }: { roll: AttendancePart }): JSX.Element {
  const at = place(roll.needed, roll.total);
  return (
    <div class="w-comb">
      <div class="w-needed"><span style={{ left: `${at}%` }}>{text("words.need", { needed: roll.needed })}</span></div>
      <CombTally pressed={roll.present} waiting={0} absent={Math.max(0, roll.total - roll.present)} />
      <u style={{ left: `${at}%` }} />
    </div>
  );
}
