/** The line under a draft: whether the device has it, and how long it is. */

import type { ReadonlySignal } from "@preact/signals";
import type { JSX } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { say } from "./words.ts";

interface Props {
  of: { readonly draft: ReadonlySignal<unknown>; isSaved(): boolean };
  count: number;
  most: number;
}

export function DraftLine({ of, count, most }: Props): JSX.Element {
  const [, changedElsewhere] = useState<StorageEvent>();
  useLayoutEffect(() => {
    addEventListener("storage", changedElsewhere);
    return () => removeEventListener("storage", changedElsewhere);
  }, []);
  void of.draft.value; // Each edit checks again, even if it leaves the length as it was.
  if (of.isSaved()) return <p class="k">{say("tablet.writing_kept", { count, most })}</p>;
  return <p class="k unsaved">{say("tablet.writing_unkept", { count, most })}</p>;
}
