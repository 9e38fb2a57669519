/** A personnel ballot in the middle of the desk: who stands on it, how many have voted, and every person's figures. */

import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { SheetTable } from "../../hub/client/parts/SheetTable.tsx";
import type { SheetLineShape, SheetShape, VotePart } from "../../hub/client/protocol.ts";
import { groupsOf } from "../../hub/client/sheet-groups.ts";
import { kindWord, postWord, sayBallot } from "../../hub/client/sheet-words.ts";
import { type Facts, nameOf } from "./facts.ts";

/** In place of what passes it: what kind of ballot it is, and how many stand on it. */
export function SheetTerm({ sheet }: { sheet: SheetShape }): JSX.Element {
  return (
    <div>
      <div class="lb">{kindWord(sheet)}</div>
      <b>{sayBallot("ballots.sheet_of", { count: sheet.lines.length })}</b>
      <div class="lb">{sayBallot("ballots.shares_of", { base: sayBallot(`ballots.base.${sheet.base}`), of: "" }).replace(/[:\s]+$/u, "")}</div>
    </div>
  );
}

/** The list is read aloud from here before the vote. */
export function SheetList({ sheet }: { sheet: SheetShape }): JSX.Element {
  return (
    <div class="sheet-scroll" tabIndex={0} role="region" aria-label={sayBallot("ballots.lines")}>
      {groupsOf(sheet).map(({ post, rows }) => (
        <section key={post?.id ?? ""}>
          {post && <h3 class="post">{postWord(post)}</h3>}
          <ol class="sheet-list" start={(rows[0] ?? 0) + 1}>{rows.map((row) => <Named key={row} line={sheet.lines[row]} />)}</ol>
        </section>
      ))}
      {sheet.excluded && (
        <>
          <div class="lb">{sayBallot("ballots.excluded")}</div>
          <ul class="sheet-list">{sheet.excluded.map((one, place) => <li key={place}><b>{one.name}</b><small>{[one.posts, one.reason].filter(Boolean).join(" · ")}</small></li>)}</ul>
        </>
      )}
    </div>
  );
}

function Named({ line }: { line: SheetLineShape | undefined }): JSX.Element {
  return <li><b class="serif">{line?.name}</b>{line?.posts !== "" && <small>{line?.posts}</small>}</li>;
}

export function SheetFigures({ vote }: { vote: VotePart }): JSX.Element | null {
  const { sheet, sheet_result: result } = vote;
  const box = useRef<HTMLDivElement>(null);
  // Where the rows do not all fit, the first who is elected is in sight.
  useLayoutEffect(() => {
    if (sheet?.kind === "election") box.current?.querySelector(".told")?.scrollIntoView({ block: "nearest" });
  }, [vote.id, vote.stage]);
  if (sheet === undefined || result === undefined) return null;
  const provisional = vote.stage !== "declared";
  return (
    <div ref={box} class="sheet-scroll" tabIndex={0} role="region" aria-label={sayBallot("ballots.result")}>
      {provisional && <p class="sub">{sayBallot("ballots.counted_desk")}</p>}
      <SheetTable sheet={sheet} result={result} unreached={vote.unreached} provisional={provisional} />
    </div>
  );
}

/** Two people have entered the same figures at the office; the list beneath. */
export function SheetEntries({ f, vote, sheet }: { f: Facts; vote: VotePart; sheet: SheetShape }): JSX.Element {
  const by = vote.sheet_entries?.by ?? [];
  return (
    <>
      <div class="quiet">
        <div class="figure"><div class="lb">{sayBallot("ballots.count.title")}</div><div class="fg"><b>{by.length}</b><b class="of">/2</b></div></div>
        <div class="about">
          <p class="sub">{by.map((one) => nameOf(f, one)).join(", ")}</p>
          <p class="sub" aria-live="polite">{sayBallot(by.length < 2 ? "ballots.count.blind" : "ballots.count.alike")}</p>
        </div>
      </div>
      <SheetList sheet={sheet} />
    </>
  );
}
