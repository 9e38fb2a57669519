/** The one line above the page: reflowed text or the original, adopted amendments, and on a phone the page's number. */

import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { type Adopted, amendedNote, amendmentLine } from "../../../hub/client/adopted-amendments.ts";
import { nameOf } from "../../../hub/client/documents/names.ts";
import { say } from "../../../hub/client/documents/words.ts";
import { Icon } from "../../../hub/client/parts/Icon.tsx";
import { Key } from "../../../hub/client/parts/Key.tsx";
import { MatterLines } from "../../../hub/client/parts/MatterLines.tsx";
import { isReflowed, mayReflow, phone, showLargeText, showOriginal } from "./layout.ts";
import { dotted } from "./naming.ts";
import type { VersionProps } from "./Panels.tsx";
import { pageLabel } from "./Toolbar.tsx";

interface Props extends VersionProps {
  adopted: readonly Adopted[];
}

export function SourceLine({ reader, version, adopted }: Props): JSX.Element | null {
  const [listed, setListed] = useState(false);
  const reflowed = isReflowed(reader);
  const amended = adopted.length > 0;
  const switches = phone.value || reflowed;
  if (!switches && !amended) return null;
  const name = amended ? undefined : nameOf(version.document, version.number);
  const wording = adopted.map(({ place, text }) => (place ? `${place}: ${text}` : text));
  return (
    <>
      <div class={amended ? "rd-source amended" : "rd-source"}>
        {phone.value && <span aria-live="polite">{dotted(pageLabel(reader), name)}</span>}
        {!phone.value && !amended && <span>{say("reader.large_text")}</span>}
        {amended && (
          <button
            type="button"
            class="key plain rd-amendments"
            aria-expanded={listed}
            onClick={() => setListed(!listed)}
          >
            <span>
              <b>{phone.value ? say("reader.amended", { count: adopted.length }) : amendedNote(adopted)}</b>
              {!phone.value && !listed && ` · ${wording.join(" · ")}`}
            </span>
            <Icon name="down" />
          </button>
        )}
        {switches && mayReflow(reader) && (
          <Key look="plain" onPress={reflowed ? showOriginal : showLargeText}>
            {say(reflowed ? "reader.original" : "reader.large_text")}
          </Key>
        )}
      </div>
      {amended && listed && (
        <section class="asked rd-amended" tabIndex={0} aria-label={amendedNote(adopted)}>
          <MatterLines class="listed" lines={adopted.map(amendmentLine)} />
        </section>
      )}
    </>
  );
}
