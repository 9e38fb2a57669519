/** A text that is saved as it is typed. While it is too long to save, it stays whole in the field. */

import type { JSX, Ref } from "preact";
import { lengthOf } from "../../../../hub/client/forms/limits.ts";
import { Key } from "../../../../hub/client/parts/Key.tsx";
import { say } from "./words.ts";

interface Props {
  id: string;
  limit: number;
  saved: string;
  save: (text: string) => void;
  /** The text while it is too long. Its owner keeps it, so that it outlasts the field. */
  unsaved: string | undefined;
  setUnsaved: (text: string | undefined) => void;
  fieldRef?: Ref<HTMLTextAreaElement>;
}

export function NoteField({ id, limit, saved, save, unsaved, setUnsaved, fieldRef }: Props): JSX.Element {
  const type = (text: string): void => {
    const fits = lengthOf(text) <= limit;
    if (fits) save(text.length > limit ? text.normalize().trim() : text);
    setUnsaved(fits ? undefined : text);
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
      {unsaved !== undefined && (
        <>
          <p role="alert">{say("notebook.longest")}</p>
          <Key icon="close" onPress={() => setUnsaved(undefined)}>
            {say("notebook.discard")}
          </Key>
        </>
      )}
    </>
  );
}
