/** The trackers of a box, with a search. */

import type { JSX } from "preact";
import { CODE_LENGTH, grouped } from "../../verifiable/verify.mjs";
import { search } from "./search.ts";
import { sought } from "./visit.ts";
import { t } from "./words.ts";

function List({ trackers }: { trackers: string[] }): JSX.Element {
  return <ul class="trackers">{trackers.map((tracker) => <li key={tracker} class="code">{grouped(tracker)}</li>)}</ul>;
}

/** The answer stands below the field, where the screen may end. */
function seek(field: HTMLInputElement): void {
  sought.value = field.value;
  field.scrollIntoView({ block: "center" });
}

export function Trackers({ trackers }: { trackers: string[] }): JSX.Element {
  const { outcome, listed } = search(trackers, sought.value);
  return (
    <section class="card">
      <h2><label for="sought">{t("verifier.search")}</label></h2>
      <input
        id="sought" class="code" type="text" value={sought.value} maxLength={60} autocomplete="off" autocapitalize="characters" spellcheck={false}
        aria-describedby="finding" onInput={(event) => seek(event.currentTarget)}
      />
      <p id="finding" class={outcome} aria-live="polite">{t(`verifier.search_${outcome}`, { length: CODE_LENGTH })}</p>
      {outcome !== "all" && listed.length > 0 && <List trackers={listed} />}
      <details><summary>{t("verifier.all_trackers", { count: trackers.length })}</summary><List trackers={trackers} /></details>
    </section>
  );
}
