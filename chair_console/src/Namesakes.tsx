/** Below a field in which a name was typed that several people have: one key for each of them. */

import type { JSX } from "preact";
import { Key } from "../../hub/client/parts/Key.tsx";
import type { Facts } from "./facts.ts";
import { meant } from "./persons.ts";
import { say } from "./words.ts";

export function Namesakes({ f, typed, onText }: { f: Facts; typed: string; onText: (text: string) => void }): JSX.Element | null {
  const some = meant(typed, f.people);
  return some.length === 0 ? null : (
    <fieldset class="picks"><legend>{say("desk.which_namesake")}</legend>
      {some.map(({ name, text }) => <Key key={name} onPress={() => onText(text)}>{name}</Key>)}
    </fieldset>
  );
}
