/** Whoever's microphone is open sees it on every page: a gold frame, a tab in the head, and their time. */

import type { JSX } from "preact";
import { Icon } from "../../hub/client/parts/Icon.tsx";
import { SpeechClock } from "./Floor.tsx";
import { mayJoin } from "./joining.ts";
import { myMicrophone } from "./own-microphone.ts";
import type { Tablet } from "./tablet.ts";
import { say } from "./words.ts";

function isOpen(tablet: Tablet): boolean {
  if (mayJoin(tablet.live) && tablet.joining.microphone.value !== "open") return false;
  return myMicrophone(tablet.live) === "open";
}

/** The region is there from the start: what appears in it is said. */
export function MicrophoneTab({ tablet }: { tablet: Tablet }): JSX.Element {
  return <div class="onair" aria-live="assertive">{isOpen(tablet) && <b><Icon name="microphone" />{say("tablet.microphone_live")}</b>}</div>;
}

/** A vote covers frame and tab. */
export function MicrophoneTag({ tablet }: { tablet: Tablet }): JSX.Element | null {
  return isOpen(tablet) ? <b class="tag gilt">{say("tablet.microphone_live")}</b> : null;
}

/** My speech's clock on the desk edge. */
export function MyTime({ tablet }: { tablet: Tablet }): JSX.Element | null {
  const { own, floor } = tablet.live.parts;
  const speech = floor.value?.speech;
  return speech && speech.person === own.value?.person ? <SpeechClock tablet={tablet} speech={speech} size={10} /> : null;
}
