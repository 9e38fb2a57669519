/** For whoever looks after a remote room: how many hands were raised there, counted and reported to the desk. */

import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { Icon } from "../../hub/client/parts/Icon.tsx";
import { Key } from "../../hub/client/parts/Key.tsx";
import { text } from "../../hub/client/catalogue.ts";
import type { VotePart } from "../../hub/client/protocol.ts";
import { type Figures, NO_HANDS, asksHands, handsOf, totalOf } from "./room-hands.ts";
import "./room-hands.css";
import type { Tablet } from "./tablet.ts";
import { say } from "./words.ts";

const CHOICES = [["in_favour", "words.for"], ["against", "words.against"], ["abstain", "words.abstain"]] as const;

export function RoomHands({ tablet, vote }: { tablet: Tablet; vote: VotePart }): JSX.Element | null {
  const own = tablet.live.parts.own.value;
  const told = handsOf(own, vote);
  const [figures, set] = useState<Figures>(told ?? NO_HANDS);
  if (!asksHands(own, vote)) return null;
  const present = own?.hands_due ?? 0;
  if (present === 0) return <p class="room-hands">{say("tablet.hands_nobody")}</p>;
  if (own?.hands_settled) return <p class="room-hands" role="status">{say("tablet.hands_settled")}. {say("tablet.hands_settled_hint")}</p>;
  const count = totalOf(figures);
  const same = told !== undefined && CHOICES.every(([name]) => told[name] === figures[name]);
  const off = same ? say("tablet.hands_same") : count === present ? undefined : say("tablet.hands_check");
  const sum = same ? "tablet.hands_told" : count > present ? "tablet.hands_too_many" : count < present ? "tablet.hands_too_few" : "tablet.hands_all";
  const report = (): void => void tablet.act(`hands:${vote.id}`, { do: "ReportHands", ...figures, vote: vote.id });
  return (
    <div class="room-hands">
      <h2>{say("tablet.hands", { present })}</h2>
      {CHOICES.map(([name, word]) => <Counter key={name} choice={text(word)} value={figures[name]} set={(value) => set({ ...figures, [name]: value })} />)}
      <p class="sum" role="status">{same && <Icon name="done" />}{say(sum, { count, present })}</p>
      <Key icon="hand" off={off} onPress={report}>{say("tablet.hands_report")}</Key>
    </div>
  );
}

function Counter({ choice, value, set }: { choice: string; value: number; set: (value: number) => void }): JSX.Element {
  return (
    <div class="counter">
      <span>{choice}</span>
      <Key label={say("tablet.hands_less", { choice })} onPress={() => set(Math.max(0, value - 1))}>−</Key>
      <input
        inputMode="numeric" maxLength={3} aria-label={choice} value={value} onFocus={(event) => event.currentTarget.select()}
        onInput={(event) => set(Number(event.currentTarget.value.replace(/\D/gu, "")))}
      />
      <Key label={say("tablet.hands_more", { choice })} onPress={() => set(value + 1)}>+</Key>
    </div>
  );
}
