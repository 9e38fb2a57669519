/** What a version changed: marks on its pages, and a line with next and previous while the person goes through them. */

import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { useLoaded } from "../../../hub/client/documents/loading.ts";
import type { Change, Version } from "../../../hub/client/documents/shelf.ts";
import { say } from "../../../hub/client/documents/words.ts";
import { Key } from "../../../hub/client/parts/Key.tsx";
import { phone } from "./layout.ts";
import type { Mark } from "./plugin.ts";
import type { Reader } from "./reader.ts";

/** What stays in sight above a change, in `GRID` parts. */
const ABOVE = 250;

export interface Changes {
  readonly all: readonly Change[];
  /** The number of the version that they are counted against. */
  readonly against: number;
  /** -1 until the person goes to one. */
  readonly at: number;
  step(way: 1 | -1): void;
  leave(): void;
}

export function useChanges(reader: Reader, version: Version): Changes {
  const { count = 0, against = 0 } = reader.document.value?.versions.find(({ id }) => id === version.id)?.changes ?? {};
  const all =
    useLoaded(`${version.id}/${count > 0}`, async () => (count > 0 ? reader.source.changes(version.id) : [])).value ??
    [];
  const [at, setAt] = useState(-1);
  const go = (to: number): void => {
    const [page = 1, , y = 0] = all[to]?.boxes[0] ?? [];
    setAt(to);
    reader.turn(page, Math.max(0, y - ABOVE));
  };
  // Opened for its changes, and not moved since.
  useEffect(() => {
    if (all.length > 0 && reader.seeksChanges.peek() === version.id) go(0);
  }, [all.length]);
  const step = (way: 1 | -1): void => go(way > 0 ? (at + 1) % all.length : (at > 0 ? at : all.length) - 1);
  return { all, against, at, step, leave: () => setAt(-1) };
}

/** The words come from the old version itself, so nothing shows of one that was withdrawn. */
async function wordsGone(reader: Reader, version: number | undefined, change: Change | undefined): Promise<string> {
  if (version === undefined || change === undefined) return "";
  const words = change.gone.map(async ([page, index], at) => {
    const before = change.gone[at - 1];
    const gap = before?.[0] === page && before[1] !== index - 1;
    return `${gap ? "… " : ""}${(await reader.source.words(version, page)).flat()[index]?.[0] ?? ""}`;
  });
  return (await Promise.all(words)).join(" ");
}

export function ChangeStrip({ reader, changes }: { reader: Reader; changes: Changes }): JSX.Element | null {
  const { all, against, at, step, leave } = changes;
  const change = all[at];
  const old = reader.document.value?.versions.find(({ number }) => number === against)?.id;
  const gone = useLoaded(`${old}/${at}`, () => wordsGone(reader, old, change)).value;
  if (change === undefined) return null;
  return (
    <div class="rd-strip rd-changes">
      <span aria-live="polite">
        <b>{say("reader.changes", { count: all.length, number: against })}</b>
        <span>
          {at + 1}/{all.length} · {say(`reader.change_${change.fate}`)}
          {gone && (
            <>
              : <del>{gone}</del>
            </>
          )}
        </span>
      </span>
      <Key icon="back" label={say("reader.previous_change")} onPress={() => step(-1)}>
        {!phone.value && say("reader.previous_change")}
      </Key>
      <Key icon="next" iconLast label={say("reader.next_change")} onPress={() => step(1)}>
        {!phone.value && say("reader.next_change")}
      </Key>
      <Key look="bare" icon="close" label={say("reader.dismiss")} onPress={leave} />
    </div>
  );
}

export function changeMarks(changes: Changes, page: number): Mark[] {
  return changes.all.flatMap(({ boxes }, at) =>
    boxes
      .filter(([on]) => on === page)
      .map(([, ...box]) => ({
        box,
        class: `rd-change${box[2] === 0 ? " removal" : ""}${at === changes.at ? " current" : ""}`,
      })),
  );
}
