/** A text that is saved as it is typed. While it is too long to save, it stays whole in the field. */

import type { JSX, Ref } from "preact";
import { useState } from "preact/hooks";
import { lengthOf } from "../../../../hub/client/forms/limits.ts";
import { say } from "./words.ts";

interface Props {
  id: string;
  limit: number;
  saved: string;
  save: (text: string) => void;
  fieldRef?: Ref<HTMLTextAreaElement>;
}

export function NoteField({ id, limit, saved, save, fieldRef }: Props): JSX.Element {
  const [unsaved, setUnsaved] = useState<string | null>(null);
  const type = (text: string): void => {
    const fits = lengthOf(text) <= limit;
    setUnsaved(fits ? null : text);
    if (fits) save(text.length > limit ? text.normalize().trim() : text);
  };
  return (
    <>
      <textarea
        ref={fieldRef ?? null}
        id={id}
        class="field"
        data-chars={limit}
        value={unsaved ?? saved}
        onInput={(event) => {
          type(event.currentTarget.value);
        }}
      />
      {unsaved !== null && <p role="alert">{say("notebook.longest")}</p>}
    </>
  );
}
