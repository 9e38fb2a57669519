/** The warnings about a vote's texts, under its title. */

import type { JSX } from "preact";
import { Icon } from "../../hub/client/parts/Icon.tsx";
import type { VotePart } from "../../hub/client/protocol.ts";
import type { Shown } from "./facts.ts";
import { textWarnings } from "./text-warnings.ts";

export function TextWarnings({ f, vote }: { f: Shown; vote: VotePart }): JSX.Element | null {
  const warnings = textWarnings(f, vote);
  if (warnings.length === 0) return null;
  return (
    <div class="text-warnings" role="alert" tabIndex={0}>
      {warnings.map((warning) => (
        <p key={warning}>
          <Icon name="danger" />
          {warning}
        </p>
      ))}
    </div>
  );
}
