/** The reader or my speech in the sitting's place, with what must stay in sight and in reach. */

import type { ComponentChildren, JSX } from "preact";
import { seenBy, standingActs } from "../Edge.tsx";
import { Header } from "../Header.tsx";
import { standing } from "../standing.ts";
import type { Tablet } from "../tablet.ts";
import { adoptedAmendments } from "./BallotText.tsx";
import { IN_MENU } from "./edge.tsx";
import type { DrawHeader } from "./heading.tsx";
import { ReaderView } from "./ReaderView.tsx";
import { SpeechView } from "./Speech.tsx";

export function OverSitting({ tablet, children }: { tablet: Tablet; children: ComponentChildren }): JSX.Element {
  const seen = seenBy(tablet);
  const folded = standingActs(tablet, seen ? standing(seen).keys.filter((key) => IN_MENU.has(key)) : []);
  const header: DrawHeader = (lead, acts = []) => <Header tablet={tablet} lead={lead} acts={[...acts, ...folded]} class="rd-bar" />;
  if (tablet.view.value.is === "speech") return <SpeechView tablet={tablet} header={header}>{children}</SpeechView>;
  return <ReaderView reader={tablet.reader} header={header} adopted={adoptedAmendments(tablet)}>{children}</ReaderView>;
}
