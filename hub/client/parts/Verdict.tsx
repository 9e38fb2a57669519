/** What the council decided, in a word. A result adds its share, and a failed one what it needed. */

import type { JSX } from "preact";
import { text } from "../catalogue.ts";
import type { ResultShape } from "../protocol.ts";
import { type Decided, shareText, verdictText } from "../verdict.ts";

export function Verdict({ vote, result, inFavour }: { vote: Decided; result: ResultShape; inFavour: number }): JSX.Element {
  // A line that broke inside "KHÔNG THÔNG QUA" would leave "THÔNG QUA" standing alone.
  const verdict = text(result.passed ? "words.adopted" : "words.rejected");
  const [before, after] = verdictText(vote, result.passed).split(verdict);
  return (
    <div class={result.passed ? "vd adopted" : "vd rejected"}>
      <b class="serif">
        {before}<span>{verdict}</span>{after}
      </b>
      <p>
        {shareText(vote, result, inFavour)}
        {!result.passed && <b class="lacks">{text("words.needed_for", { needed: result.needed })}</b>}
      </p>
    </div>
  );
}

/** Stands in place of a result that no longer counts. */
export function NoVerdict({ outcome, note }: { outcome: "annulled" | "replaced"; note?: string | undefined }): JSX.Element {
  return (
    <div class={`vd ${outcome}`}>
      <b class="serif">{text(`words.${outcome}`)}</b>
      {note !== undefined && <p>{note}</p>}
    </div>
  );
}
