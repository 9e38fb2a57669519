/** A vote that opens over a reader finds fingers on the glass. What they had begun must not become a ballot. */

import type { ReadonlySignal } from "@preact/signals";
import { SETTLING } from "../../../hub/client/parts/gold.ts";

/** A click this soon after a finger was lifted is that finger's; a keyboard's or a screen reader's has none. */
const LIFTED_MS = 350;

export function guardVotes(covered: ReadonlySignal<boolean>, reading: () => boolean): void {
  let [takesFrom, down, up] = [0, 0, -Infinity];
  covered.subscribe((is) => { takesFrom = is && reading() ? performance.now() + SETTLING : 0; });
  addEventListener("pointerdown", ({ timeStamp }) => { down = timeStamp; }, true);
  addEventListener("pointerup", ({ timeStamp }) => { up = timeStamp; }, true);
  addEventListener("click", (event) => {
    const began = event.detail > 0 && event.timeStamp - up < LIFTED_MS ? down : event.timeStamp;
    if (began >= takesFrom) return;
    event.stopPropagation();
    event.preventDefault();
  }, true);
}
