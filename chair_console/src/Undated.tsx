/** Warns, post by post, when age cannot decide a tie. */

import type { JSX } from "preact";
import type { ElectionShape, PostShape } from "../../hub/client/protocol.ts";
import type { Facts } from "./facts.ts";
import { lastSeatWords, undatedWords } from "./ties.ts";

export function Undated({ f, election, post }: { f: Facts; election: ElectionShape; post: PostShape }): JSX.Element | null {
  const words = lastSeatWords(f, election, post) ?? undatedWords(f, election, post);
  return words === undefined ? null : <p class="sub"><b>{words}</b></p>;
}
