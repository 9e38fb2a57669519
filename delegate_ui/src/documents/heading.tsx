/** The reader's part of the header line: a way back and a title. */

import type { ComponentChildren, JSX } from "preact";
import { Key } from "../../../hub/client/parts/Key.tsx";
import type { MenuAct } from "../../../hub/client/parts/Menu.tsx";

/** Draws the screen's own header, with `lead` at its start and `acts` first in its menu. */
export type DrawHeader = (lead: JSX.Element, acts?: readonly MenuAct[]) => JSX.Element;

interface LeadProps {
  back: ComponentChildren;
  onBack: () => void;
  title: string;
}

export function Lead({ back, onBack, title }: LeadProps): JSX.Element {
  return (
    <>
      <Key look="plain" icon="back" class="rd-back" onPress={onBack}>
        <span>{back}</span>
      </Key>
      <div class="who serif">
        <b>{title}</b>
      </div>
    </>
  );
}
