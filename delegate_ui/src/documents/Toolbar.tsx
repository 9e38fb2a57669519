/** The reader's one toolbar: contents, paging and size. */

import type { JSX } from "preact";
import { say } from "../../../hub/client/documents/words.ts";
import { Key } from "../../../hub/client/parts/Key.tsx";
import { isReflowed, pagesShown, phone } from "./layout.ts";
import type { Reader } from "./reader.ts";
import { mayPage, mayZoom, pageOn, zoomStep } from "./scrolling.ts";

const offUnless = (may: boolean): string | undefined => (may ? undefined : "");

/** Returns "Trang 1/2". */
export function pageLabel(reader: Reader): string {
  return say("reader.page_of", { page: pagesShown(reader).join("–"), count: reader.version.value?.pages.length ?? 0 });
}

export function toggleContents({ panel }: Reader): void {
  panel.value = panel.value === "contents" || panel.value === "pages" ? undefined : "contents";
}

export function Toolbar({ reader }: { reader: Reader }): JSX.Element {
  const contents = reader.panel.value === "contents" || reader.panel.value === "pages";
  const previous = (
    <Key icon="back" off={offUnless(mayPage(reader, -1))} onPress={() => pageOn(reader, -1)}>
      <span class="rd-way">{say("reader.previous")}</span>
    </Key>
  );
  const next = (
    <Key icon="next" iconLast off={offUnless(mayPage(reader, 1))} onPress={() => pageOn(reader, 1)}>
      <span class="rd-way">{say("reader.next")}</span>
    </Key>
  );
  if (phone.value) {
    return (
      <nav class="rd-tools" aria-label={say("reader.tools")}>
        {previous}
        <SizeKeys reader={reader} />
        {next}
      </nav>
    );
  }
  return (
    <nav class="rd-tools lacq" aria-label={say("reader.tools")}>
      <Key icon="agenda" pressed={contents} onPress={() => toggleContents(reader)}>
        <span class="rd-word">{say("reader.contents")}</span>
      </Key>
      <div>
        {previous}
        <span aria-live="polite">{pageLabel(reader)}</span>
        {next}
      </div>
      <div>
        <SizeKeys reader={reader} />
      </div>
    </nav>
  );
}

function SizeKeys({ reader }: { reader: Reader }): JSX.Element {
  const [smaller, larger] = isReflowed(reader)
    ? [say("reader.text_smaller"), say("reader.text_larger")]
    : [say("reader.smaller"), say("reader.larger")];
  return (
    <>
      <Key icon="minus" class="rd-size" off={offUnless(mayZoom(reader, -1))} onPress={() => zoomStep(reader, -1)}>
        <span class="rd-word">{smaller}</span>
      </Key>
      <Key icon="plus" class="rd-size" off={offUnless(mayZoom(reader, 1))} onPress={() => zoomStep(reader, 1)}>
        <span class="rd-word">{larger}</span>
      </Key>
    </>
  );
}
