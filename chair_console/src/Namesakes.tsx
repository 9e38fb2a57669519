/** Below a field in which a name was typed that may mean several people: one key for each of them. */

import type { JSX } from "preact";
import { Key } from "../../hub/client/parts/Key.tsx";
import type { Meant } from "./persons.ts";
import { say } from "./words.ts";

interface NamesakesProps {
  some: readonly Meant[];
  onText: (text: string) => void;
  /** Given where the name may also be that of somebody outside the session. */
  onOther?: (typed: string) => void;
}

export function Namesakes({ some, onText, onOther }: NamesakesProps): JSX.Element | null {
  const typed = some[0]?.typed;
  return typed === undefined ? null : (
    <fieldset class="picks"><legend>{say(some.length > 1 ? "desk.which_namesake" : "desk.which_alike")}</legend>
      {some.map(({ name, text }) => <Key key={name} onPress={() => onText(text)}>{name}</Key>)}
      {onOther && <Key look="plain" onPress={() => onOther(typed)}>{say("desk.which_namesake_other")}</Key>}
    </fieldset>
  );
}

/** Why a form can't be sent yet: a name without its person would escape the rules on who may stand and who may count. */
export function unchosen([first, second]: readonly Meant[]): string | undefined {
  return first && (second ? say("desk.which_namesake_needed", { name: first.typed }) : say("desk.which_alike_needed", { typed: first.typed, name: first.name }));
}
