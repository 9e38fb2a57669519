/** Promises that the chair has shown: what, by which body, and until when. */

import type { JSX } from "preact";
import { text } from "../../hub/client/catalogue.ts";
import { dueWords } from "../../hub/client/promises.ts";
import type { ShownPromiseShape } from "../../hub/client/protocol.ts";

export function Promises({ promises }: { promises: readonly ShownPromiseShape[] }): JSX.Element | null {
  if (promises.length === 0) return null;
  return (
    <section class="list promises">
      <div class="ph ruled">
        <h2>{text("words.promises_made")}</h2>
      </div>
      <ol>
        {promises.map((promise) => (
          <li key={promise.id}>
            <b>
              {promise.body} · {dueWords(promise)}
            </b>
            <p class="serif">{promise.text}</p>
          </li>
        ))}
      </ol>
    </section>
  );
}
