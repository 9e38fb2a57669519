/** One press for each sheet: it opens ready to print in a small window, and the desk stays in sight. */

import type { JSX } from "preact";
import { Key } from "../../hub/client/parts/Key.tsx";
import type { Desk } from "./desk.ts";
import { papers, print } from "./printing.ts";
import { Side } from "./Side.tsx";
import { offWhileStale } from "./why-not.ts";
import { say } from "./words.ts";

export function PrintPanel({ desk }: { desk: Desk }): JSX.Element {
  return (
    <Side desk={desk} title={say("desk.print")}>
      <div class="rows">
        <p class="about">{say("desk.print_how")}</p>
        <div class="acts">
          {papers(desk.facts.value).map((paper) => <Key key={paper.name} {...offWhileStale(desk)} icon="print" onPress={() => print(paper)}>{say(paper.name)}</Key>)}
        </div>
      </div>
    </Side>
  );
}
