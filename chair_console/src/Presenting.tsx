/** Presenting a document from the desk; a vote brings the desk back. */

import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { Presenter } from "../../hub/client/presenting/Presenter.tsx";
import type { Desk } from "./desk.ts";
import { WallPreview } from "./HallPanel.tsx";
import { Time } from "./Header.tsx";
import { voteRuns } from "./scenes.ts";

export function Presenting({ desk }: { desk: Desk }): JSX.Element | null {
  const f = desk.facts.value;
  const voting = voteRuns(f);
  const leave = (): void => { desk.opened.value = undefined; };
  // A secretary goes on afterwards; whoever presides has the result to read out.
  useEffect(() => {
    if (voting && f.may("DeclareResult")) leave();
  }, [voting]);
  return voting ? null : <Presenter lectern={desk.lectern} onBack={leave} corner={<Time desk={desk} />} wall={<WallPreview desk={desk} />} />;
}
