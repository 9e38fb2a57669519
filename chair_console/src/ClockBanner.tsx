/** Stands over the desk while the server's clock seems wrong: by how much, and what to do. */

import type { JSX } from "preact";
import { Icon } from "../../hub/client/parts/Icon.tsx";
import { Key } from "../../hub/client/parts/Key.tsx";
import { type ClockTrouble, confirmHour } from "./clocks.ts";
import type { Desk } from "./desk.ts";
import { say } from "./words.ts";

export function ClockBanner({ desk, trouble, onClose }: { desk: Desk; trouble: ClockTrouble; onClose: () => void }): JSX.Element {
  return (
    <div class="away clock" role="status">
      <Icon name="clock" />
      <div><b>{trouble.why}</b></div>
      {trouble.asks
        ? <Key onPress={() => desk.run(confirmHour(trouble.now, Date.now()))}>{say("desk.clock_right")}</Key>
        : <Key look="bare" icon="close" label={say("desk.clock_aside")} onPress={onClose} />}
    </div>
  );
}
