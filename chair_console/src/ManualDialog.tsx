/** The manual over the desk, opened at the page of whoever sits there. */

import type { JSX } from "preact";
import { text } from "../../hub/client/catalogue.ts";
import { useModal } from "../../hub/client/parts/Dialog.tsx";
import { Key } from "../../hub/client/parts/Key.tsx";
import { Manual } from "../../hub/client/parts/Manual.tsx";
import type { Desk } from "./desk.ts";
import { pageFor } from "./manual-page.ts";

export function ManualDialog({ desk }: { desk: Desk }): JSX.Element {
  const dialog = useModal();
  const close = (): void => { desk.opened.value = undefined; };
  return (
    <dialog ref={dialog} class="dlg manual-dialog" aria-labelledby="manual" onCancel={(event) => { event.preventDefault(); close(); }}>
      <div class="head">
        <h2 id="manual">{text("words.manual")}</h2>
        <Key icon="close" onPress={close}>{text("words.manual_close")}</Key>
      </div>
      <div class="text" role="region" aria-labelledby="manual" tabIndex={0} data-safe><Manual first={pageFor(desk.facts.value)} /></div>
    </dialog>
  );
}
