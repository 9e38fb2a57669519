/** Stands over the desk while somebody presides by an election that is annulled. */

import type { JSX } from "preact";
import { Icon } from "../../hub/client/parts/Icon.tsx";
import { say } from "./words.ts";

export function ChairBanner(): JSX.Element {
  return (
    <div class="away clock" role="status">
      <Icon name="people" />
      <div>
        <b>{say("desk.chair_annulled")}.</b> {say("desk.chair_annulled_then")}
      </div>
    </div>
  );
}
