/** Whether the hall hears a speaker afar; where it does not, the broken link and what helps. */

import { Fragment, type JSX } from "preact";
import { Icon, type IconName } from "../../hub/client/parts/Icon.tsx";
import { Key } from "../../hub/client/parts/Key.tsx";
import { mayDo } from "./asking.ts";
import type { Desk } from "./desk.ts";
import { type Facts, nameOf } from "./facts.ts";
import { type Cure, cures } from "./hearing-acts.ts";
import { type Speaker, chain, isFault, speakerAfar, verdictWords } from "./hearing.ts";
import { nextAct, thanking } from "./next-act.ts";
import { say, told } from "./words.ts";

const ICONS: Readonly<Record<Speaker["state"], IconName>> = {
  called: "clock", starting: "microphone", heard: "loudspeaker", muted: "mute", microphone: "mute", line: "lost", loudspeaker: "danger", left: "leave",
};
/** Decibels below the loudest at which each bar lights. */
const BARS = [60, 54, 48, 42, 36, 30, 24, 18] as const;

export function Verdict({ desk, speaker }: { desk: Desk; speaker: Speaker }): JSX.Element {
  const { state, seconds } = speaker;
  const fault = isFault(speaker);
  // The seconds stand outside the status, or a screen reader would say it all anew each second.
  return (
    <div class={`audible${fault ? " fault" : ""}`} data-state={state}>
      <Icon name={ICONS[state]} />
      <b><span role="status">{told(verdictWords(speaker))}</span>{(fault || state === "called") && say("desk.voice.seconds", { seconds })}</b>
      {(state === "heard" || state === "starting") && <Level desk={desk} party={speaker.party} />}
    </div>
  );
}

function Level({ desk, party }: { desk: Desk; party: string }): JSX.Element {
  const level = desk.live.media.levels.value[party] ?? Infinity;
  return <span class="loudness" aria-hidden="true">{BARS.map((bar) => <i key={bar} class={level <= bar ? "lit" : ""} />)}</span>;
}

/** Why the floor is empty. */
export function SpeakerLeft({ f }: { f: Facts }): JSX.Element | null {
  const speaker = speakerAfar(f);
  if (speaker === undefined) return null;
  return <p class="audible" data-state="left" role="status"><Icon name="leave" /><span><b>{nameOf(f, speaker.person)}</b> · {told(verdictWords(speaker))}</span></p>;
}

export function Fault({ desk }: { desk: Desk }): JSX.Element | null {
  const f = desk.facts.value;
  const speaker = speakerAfar(f);
  const usual = thanking(f);
  if (speaker === undefined || usual === undefined) return null;
  return (
    <>
      <div class="chain">
        {chain(f, speaker).map(({ icon, name, state, broken }, place) => (
          <Fragment key={place}>
            {place > 0 && <Icon name="next" />}
            <div class={broken ? "broken" : ""}><b><Icon name={icon} />{told(name)}</b>{told(state)}</div>
          </Fragment>
        ))}
      </div>
      <ol class="cures">{cures(f, speaker, usual).map((cure) => <CureRow key={cure.what[0]} desk={desk} cure={cure} />)}</ol>
    </>
  );
}

function CureRow({ desk, cure: { what, how, key } }: { desk: Desk; cure: Cure }): JSX.Element {
  const f = desk.facts.value;
  const does = key?.does;
  return (
    <li>
      <div>{told(what)}<small>{told(how)}</small></div>
      {key && does && mayDo(f, does) && (key.act === nextAct(f)?.act
        ? <small>{say("desk.cure.gold_key")}</small>
        : <Key icon={key.icon ?? "call"} onPress={() => desk.run(does)}>{told(key.label)}</Key>)}
    </li>
  );
}
