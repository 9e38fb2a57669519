/** Warns, post by post, that a missing date of birth keeps age from deciding a tie. */

import type { JSX } from "preact";
import type { ElectionShape, PostShape } from "../../hub/client/protocol.ts";
import type { Facts } from "./facts.ts";
import { undatedWords } from "./ties.ts";

export function Undated({ f, election, post }: { f: Facts; election: ElectionShape; post: PostShape }): JSX.Element | null {
  const words = undatedWords(f, election, post);
  return words === undefined ? null : <p class="sub"><b>{words}</b></p>;
}
