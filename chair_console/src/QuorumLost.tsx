/** The quorum was lost while a vote was open: since when, how many are missing, and three equal keys. */

import type { JSX } from "preact";
import { issuedIn } from "../../hub/client/figures.ts";
import { moment, of } from "../../hub/client/format.ts";
import { DrumClock } from "../../hub/client/parts/DrumClock.tsx";
import { Icon } from "../../hub/client/parts/Icon.tsx";
import { Key } from "../../hub/client/parts/Key.tsx";
import type { HaltShape, Remedy, VotePart } from "../../hub/client/protocol.ts";
import { annulHalted } from "./asking.ts";
import type { Desk } from "./desk.ts";
import { byPeople } from "./voting-act.ts";
import { say } from "./words.ts";

interface Props { desk: Desk; vote: VotePart; halt: HaltShape }

const hasClock = (vote: VotePart): boolean => vote.stage === "open" && !byPeople(vote);

export function QuorumLost(props: Props): JSX.Element {
  const { vote, halt } = props;
  return (
    <div class="interrupted">
      <div class="halted">
        {hasClock(vote) && <DrumClock times="vote" size={9} figure={2.125} state="paused" total={Math.max(vote.seconds, halt.seconds) * 1000} remaining={() => halt.seconds * 1000} />}
        <div>
          <Figures {...props} />
          {!byPeople(vote) && <p class="sub"><b>{vote.pressed}</b>/{issuedIn(vote)} {say(vote.form === "secret" ? "desk.have_cast" : "desk.have_pressed", { count: vote.pressed })}</p>}
        </div>
      </div>
      {halt.missing > 0 && <Three {...props} />}
      {halt.excluded !== undefined && <GoOn {...props} />}
    </div>
  );
}

function Figures({ desk, vote, halt }: Props): JSX.Element {
  const { present = 0, total = 0, needed = 0 } = desk.facts.value.attendance ?? {};
  const short = halt.missing > 0;
  const effect = halt.at_most === undefined ? say("desk.halt_decisive") : say("desk.halt_cannot_pass", { most: halt.at_most, needed: vote.needed });
  return (
    <div class={short ? "cause short" : "cause"} role="alert">
      <Icon name={short ? "danger" : "done"} />
      <p>
        <b>{short ? say("desk.halt_since", { time: moment(halt.at / 1000) }) : say("desk.halt_over")}</b><br />
        {halt.excluded === undefined
          ? say(short ? "desk.halt_short" : "desk.halt_enough", { count: of(present, total), needed, missing: halt.missing })
          : `${say("desk.halt_excluded", { count: halt.excluded })}. ${effect}`}
      </p>
    </div>
  );
}

/** The gold key advises a new vote; the chair may still go on with this one. */
function GoOn({ desk, vote }: Props): JSX.Element | null {
  const f = desk.facts.value;
  if (!f.fresh || !f.may("ContinueVote")) return null;
  return <Key onPress={() => desk.run({ command: { do: "ContinueVote", vote: vote.id } })}>{say("desk.halt_go_on")}</Key>;
}

function Three({ desk, vote, halt }: Props): JSX.Element {
  const f = desk.facts.value;
  const off = f.fresh && f.may("AwaitQuorum") ? undefined : say(f.fresh ? "desk.chair_does" : "words.locked");
  const choose = (remedy: Remedy): void => {
    if (halt.remedy !== remedy) desk.run({ command: { do: "AwaitQuorum", vote: vote.id, remedy } });
    desk.show(remedy === "roll_call" ? "people" : "phase");
  };
  const then = say(hasClock(vote) ? "desk.halt_wait_seconds" : "desk.halt_wait_then", { needed: f.attendance?.needed ?? vote.quorum, seconds: halt.seconds });
  const face = (label: string, note: string): JSX.Element => <span>{label}{off === undefined && <small>{note}</small>}</span>;
  return (
    <div class="three" role="group" aria-label={say("desk.interrupted_choose")}>
      <Key off={off} look="tall" pressed={halt.remedy === "wait"} onPress={() => choose("wait")}>{face(say("desk.halt_wait"), then)}</Key>
      <Key off={off} look="tall" pressed={halt.remedy === "roll_call"} onPress={() => choose("roll_call")}>{face(say("desk.halt_roll"), say("desk.halt_roll_then"))}</Key>
      <Key off={off} look="tall" onPress={() => desk.run(annulHalted(vote))}>{face(say("desk.halt_annul"), say("desk.halt_annul_then"))}</Key>
    </div>
  );
}
