/** Leads from a desk or tablet to an online meeting's call, in a tab of its own. */

import type { JSX } from "preact";
import { text } from "../catalogue.ts";
import type { Live } from "../live.ts";
import { Icon } from "../parts/Icon.tsx";

export function CallLink({ live }: { live: Live }): JSX.Element | null {
  const call = live.parts.call.value;
  if (!call?.running || !live.allowed("JoinCall")) return null;
  const session = live.welcome.value?.session;
  const count = Object.values(call.guests ?? {}).filter(({ stage }) => stage === "waiting").length;
  const label = count > 0 ? text("words.call_waiting", { count }) : text("words.call");
  return (
    <a class="key call-link" href={`/call/${session}`} target={`call-${session}`} aria-label={label} title={label}>
      <Icon name={count > 0 ? "bell" : "camera"} />
      <span>{label}</span>
    </a>
  );
}
