/** The parts as they hang on the wall of the hall. */

import type { JSX } from "preact";
import { text } from "../catalogue.ts";
import { CombTally } from "../parts/CombTally.tsx";
import { DrumClock } from "../parts/DrumClock.tsx";
import { HalfDrum } from "../parts/HalfDrum.tsx";
import { CombLine } from "../parts/Icon.tsx";
import { SeatLegend } from "../parts/SeatMark.tsx";
import { SeatPlan } from "../parts/SeatPlan.tsx";
import { PLAN, stateOf } from "./data.ts";
import { Specimen } from "./Specimen.tsx";

export function HallGallery(): JSX.Element {
  return (
    <main class="page">
      <h1>Thành phần và trạng thái: màn hình hội trường</h1>
      <CombLine />
      <Specimen title="Sơ đồ chỗ ngồi">
        <div class="hallresult">
          <SeatPlan plan={PLAN} view="wall" stateOf={stateOf("declared")} />
          <SeatPlan plan={PLAN} view="wall" stateOf={stateOf("open")} />
        </div>
      </Specimen>
      <Specimen title="Đồng hồ">
        <div class="row">
          <DrumClock times="speech" total={420_000} size={42} figure={11} remaining={() => 252_000} note={text("words.clock_within_minutes", { minutes: 7 })} />
          <DrumClock times="vote" total={30_000} size={33} figure={8.5} remaining={() => 9_000} />
          <DrumClock times="speech" total={420_000} size={15} figure={4.25} remaining={() => -18_000} />
          <DrumClock times="speech" total={420_000} size={15} figure={4.25} remaining={() => 160_000} state="paused" />
        </div>
      </Specimen>
      <Specimen title="Răng lược">
        <CombTally pressed={71} waiting={9} absent={5} />
        <SeatLegend
          entries={(["for", "against", "abstain", "silent", "absent"] as const).map((kind) => ({ state: { kind } }))}
        />
      </Specimen>
      <Specimen title="Giải lao">
        <div class="hallbreak"><HalfDrum remaining={() => 760_000} resumesAt="10:15" /></div>
      </Specimen>
    </main>
  );
}
