/** The quorum was lost while a vote was open: since when, how many are missing, and three equal keys. */

import type { JSX } from "preact";
import { issuedIn } from "../../hub/client/figures.ts";
import { moment, of } from "../../hub/client/format.ts";
import { DrumClock } from "../../hub/client/parts/DrumClock.tsx";
import { Icon } from "../../hub/client/parts/Icon.tsx";
import { Key } from "../../hub/client/parts/Key.tsx";
import type { HaltShape, Remedy, VotePart } from "../../hub/client/protocol.ts";
import type { Doing } from "./asking.ts";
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
        {hasClock(vote) && <DrumClock times="vote" size={9} figure={2.5} state="paused" total={Math.max(vote.seconds, halt.seconds) * 1000} remaining={() => halt.seconds * 1000} />}
        <div>
          <Figures {...props} />
          {!byPeople(vote) && <p class="sub"><b>{vote.pressed}</b>/{issuedIn(vote)} {say(vote.form === "secret" ? "desk.have_cast" : "desk.have_pressed")}</p>}
        </div>
      </div>
      {halt.missing > 0 && <Three {...props} />}
    </div>
  );
}

function Figures({ desk, halt }: Props): JSX.Element {
  const { present = 0, total = 0, needed = 0 } = desk.facts.value.attendance ?? {};
  const short = halt.missing > 0;
  return (
    <div class={short ? "cause short" : "cause"} role="alert">
      <Icon name={short ? "danger" : "done"} />
      <p>
        <b>{short ? say("desk.halt_since", { time: moment(halt.at / 1000) }) : say("desk.halt_over")}</b><br />
        {say(short ? "desk.halt_short" : "desk.halt_enough", { count: of(present, total), needed, missing: halt.missing })}
      </p>
    </div>
  );
}

/** The reason is known: the chair only confirms it. */
function annulling(vote: VotePart): Doing {
  return { open: { is: "ask", asking: {
    title: ["desk.ask_annul"], consequence: ["desk.ask_annul_then"], danger: ["desk.annul_vote"],
    run: () => ({ do: "AnnulVote", vote: vote.id, reason: say("desk.halt_reason") }),
  } } };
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
      <Key off={off} look="tall" onPress={() => desk.run(annulling(vote))}>{face(say("desk.halt_annul"), say("desk.halt_annul_then"))}</Key>
    </div>
  );
}
