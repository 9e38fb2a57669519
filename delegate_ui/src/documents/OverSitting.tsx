/** The reader or my speech in the sitting's place, with what must stay in sight and in reach. */

import type { ComponentChildren, JSX } from "preact";
import { otherActs, secretaryAct } from "../acts.ts";
import { Marks, Time } from "../Header.tsx";
import { MicrophoneTab } from "../Microphone.tsx";
import type { Tablet } from "../tablet.ts";
import { ReaderView } from "./ReaderView.tsx";
import { SpeechView } from "./Speech.tsx";

export function OverSitting({ tablet, children }: { tablet: Tablet; children: ComponentChildren }): JSX.Element {
  const corner = <><div class="rd-marks"><Marks tablet={tablet} /></div><MicrophoneTab tablet={tablet} /><Time tablet={tablet} /></>;
  if (tablet.view.value.is === "speech") return <SpeechView tablet={tablet} corner={corner}>{children}</SpeechView>;
  const calls = tablet.live.allowed("CallSecretary") ? [secretaryAct(tablet)] : [];
  return <ReaderView reader={tablet.reader} corner={corner} acts={[...calls, ...otherActs(tablet)]}>{children}</ReaderView>;
}
