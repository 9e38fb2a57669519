/** The list of devices; which tablets are lost is said by the hub, so that every desk counts alike. */

import type { Presence, ScreenShape } from "../../hub/client/protocol.ts";

export interface DeviceLine {
  readonly key: string;
  readonly person: string;
  readonly kind: string;
  readonly state: "lost" | "slow" | "live";
  readonly since: number;
}

const WEIGHT = { lost: 0, slow: 1, live: 2 } as const;
const KINDS = ["hall", "desk", "tablet"];

/** Every device, troubled ones first, displays before tablets. */
export function deviceLines(screens: Presence["screens"], lost: NonNullable<Presence["lost"]>): readonly DeviceLine[] {
  const known = Object.entries(screens).map(([key, screen]) => ({ key, ...line(screen) }));
  const gone = Object.entries(lost).map(([person, since]) => ({ key: `lost:${person}`, person, kind: "tablet", state: "lost" as const, since }));
  return [...gone, ...known].sort((a, b) =>
    WEIGHT[a.state] - WEIGHT[b.state] || KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind) || a.since - b.since);
}

function line({ person, kind, link, since }: ScreenShape): Omit<DeviceLine, "key"> {
  return { person, kind, state: link === "live" ? "live" : link === "slow" ? "slow" : "lost", since };
}
