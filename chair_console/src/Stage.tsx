/** The middle of the desk: the item, and what is happening now. */

import type { JSX } from "preact";
import { Fault, SpeakerLeft } from "./Audibility.tsx";
import { budget } from "./delay.ts";
import type { Desk } from "./desk.ts";
import { type Facts, itemOf, numberOf } from "./facts.ts";
import { isFault, speakerAfar } from "./hearing.ts";
import { type Phase, isVoting } from "./phase.ts";
import { PromisesAtHand } from "./PromisesPanel.tsx";
import { Quiet } from "./Quiet.tsx";
import { Speaking } from "./Speaking.tsx";
import { Voting } from "./Voting.tsx";
import { type Words, joined, say, told } from "./words.ts";

/** Letters of a title that leave room for the seats, and that fit the stage at full size. */
const FITS = { seats: 150, stage: 330 } as const;

/** Whether the title that is read aloud needs the whole middle of the desk. */
export function titleFills(f: Facts, phase: Phase): boolean {
  const read = phase === "item" ? f.agenda?.under_way : phase === "idle" ? f.agenda?.next : undefined;
  return (itemOf(f, read)?.title.length ?? 0) > FITS.seats;
}

/** Whether the cures for an unheard speaker take the seat plan's place. */
export function showsFault(f: Facts, phase: Phase): boolean {
  return phase === "speech" && isFault(speakerAfar(f));
}

export function Stage({ desk }: { desk: Desk }): JSX.Element {
  const phase = desk.phase.value;
  if (isVoting(phase)) return <Voting desk={desk} />;
  const fault = showsFault(desk.facts.value, phase);
  const fills = titleFills(desk.facts.value, phase);
  return (
    <section class={`pn stage${fills ? " filling" : fault ? " unheard" : ""}`} tabIndex={fills || fault ? 0 : undefined} aria-labelledby="now">
      {phase === "speech" || phase === "item" ? <ItemHead f={desk.facts.value} whole={phase === "item"} /> : null}
      {phase === "speech" ? <Speaking desk={desk} /> : <Quiet desk={desk} />}
      {!fault && <PromisesAtHand desk={desk} />}
      {fault && <Fault desk={desk} />}
      {(phase === "item" || phase === "idle") && <SpeakerLeft f={desk.facts.value} />}
    </section>
  );
}

function ItemHead({ f, whole }: { f: Facts; whole: boolean }): JSX.Element {
  const item = itemOf(f, f.agenda?.under_way);
  if (item === undefined) return <Head kind={["desk.no_item_under_way"]} title={f.session?.name ?? ""} />;
  // While nobody speaks, the time stands large below the title.
  const time = !whole && item.minutes > 0 ? say("words.minutes_used", budget(item.used, item.started_at, item.minutes, f.now)) : "";
  const kind = joined([[`desk.item.${item.kind}`], time]);
  return <Head number={numberOf(f.agenda, item.id)} kind={kind} title={item.title} folded={!whole} whole={whole} />;
}

export interface HeadProps {
  number?: number | undefined;
  kind: Words;
  title: string;
  /** A few lines are enough: nothing is read aloud from here. */
  folded?: boolean;
  /** Large and uncut, to be read aloud. */
  whole?: boolean;
}

export function Head({ number, kind, title, folded, whole }: HeadProps): JSX.Element {
  const size = whole ? ` whole${title.length > FITS.stage ? " lengthy" : ""}` : title.length > 170 ? " long" : "";
  return (
    <div class="item">
      <div class="kind">
        {number !== undefined && <><b>{say("words.item", { number })}</b> · </>}
        {told(kind)}
      </div>
      <h1 id="now" class={`serif${folded ? " c2" : ""}${size}`} title={whole ? undefined : title}>{title}</h1>
    </div>
  );
}
