/** A vote's three counts, each under its own label, and those who are in none of them. */

import type { ComponentChildren, JSX } from "preact";
import { text } from "../catalogue.ts";
import { digest, percent } from "../format.ts";
import type { ResultShape, VotePart } from "../protocol.ts";
import { language } from "../theme.ts";
import { explainOutcome } from "../why-outcome.ts";
import { type Counts, apart, everybody, present, sum } from "./bars.ts";
import { CHOICES } from "./choices.ts";
import { ChoiceMark } from "./Icon.tsx";
import { Verdict } from "./Verdict.tsx";
import { WhyFold } from "./Why.tsx";

export function ChoiceCounts({ counts, provisional = false }: { counts: Counts; provisional?: boolean }): JSX.Element {
  return (
    <dl class={provisional ? "choice-counts provisional" : "choice-counts"}>
      {CHOICES.map((choice) => (
        <div class={choice} key={choice}>
          <dt>
            <ChoiceMark choice={choice} filled />
            <Label words={text(`words.${choice}`)} />
          </dt>
          <dd>{counts[choice]}</dd>
        </div>
      ))}
    </dl>
  );
}

/** A line breaks after "Không", not inside "tán thành". */
function Label({ words }: { words: string }): JSX.Element {
  const [first, ...rest] = words.split(" ");
  return (
    <span>
      {first}
      {rest.length > 0 && " "}
      <span class="whole-word">{rest.join(" ")}</span>
    </span>
  );
}

interface OthersProps {
  counts: Counts;
  /** A row that is shown elsewhere, or is unknown here. */
  without?: "words.unissued" | "words.absent";
  children?: ComponentChildren;
}

export function OtherCounts({ counts, without, children }: OthersProps): JSX.Element {
  const rows = apart(counts).filter(({ word }) => word !== without);
  return (
    <div class="other-counts">
      {rows.map(({ word, count }) => (
        <span key={word}>
          {text(word)} <b>{count}</b>
        </span>
      ))}
      {children}
    </div>
  );
}

/** The counts before the result is declared: no verdict and no share. */
export function LiveCounts({ counts, needed }: { counts: Counts; needed: number }): JSX.Element {
  return (
    <div class="res">
      <ChoiceCounts counts={counts} provisional />
      <div class="other-counts">
        <b class="live">{text("words.provisional")}</b>
        <span>{text("words.needed_for", { needed })}</span>
      </div>
    </div>
  );
}

/** A declared result on the tablet and the desk. What a checker needs is folded under "Why?". */
export function DeclaredResult({
  vote,
  result,
  counts,
  note,
}: {
  vote: VotePart;
  result: ResultShape;
  counts: Counts;
  note?: string | undefined;
}): JSX.Element {
  return (
    <>
      <Verdict vote={vote} result={result} inFavour={counts.for} />
      <div class="res">
        <ChoiceCounts counts={counts} />
        <OtherCounts counts={counts}>
          <WhyFold why={explainOutcome(vote)} whole>
            <p>
              {text("words.share_of_present", {
                share: percent(counts.for, present(counts), language.value),
                base: present(counts),
              })}
            </p>
            <p class="sum">
              {sum(counts)} = {everybody(counts)}
            </p>
            <p>{[note, text("words.journal_digest", { digest: digest(result.digest) })].filter(Boolean).join(" · ")}</p>
          </WhyFold>
        </OtherCounts>
      </div>
    </>
  );
}
