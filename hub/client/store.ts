/** What this screen has been shown, part by part; a part with nothing to show is undefined. */

import { type ReadonlySignal, batch, signal } from "@preact/signals";
import { forRecord, text } from "./catalogue.ts";
import { digest } from "./digests.ts";
import { HOME } from "./media/party.ts";
import { type Json, isObject, merge } from "./merge.ts";
import { toldApart } from "./names.ts";
import type { PartName, Parts, Patch, PeoplePart, Presence, SessionPart, Snapshot } from "./protocol.ts";
import { PART_NAMES } from "./protocol.ts";

/** A part and the journal's number it stands at. */
export interface Held {
  readonly number: number;
  readonly part: Json;
  /** Computed only when the screen reconnects. */
  digest?: string;
}

export type Fit = "apply" | "ignore" | "gap";

/** What to do with a patch, at number h: apply it if after ≤ h < upto, ignore it if upto ≤ h, else something is missing. */
export function fit(h: number, after: number, upto: number): Fit {
  if (upto <= h) return "ignore";
  return after <= h ? "apply" : "gap";
}

export type PartSignals = { readonly [N in PartName]: ReadonlySignal<Parts[N] | undefined> };

export interface Store {
  readonly parts: PartSignals;
  /** Every screen the hub knows of; only the desk and the technician are told. */
  readonly presence: ReadonlySignal<Presence["screens"]>;
  /** Whose tablet is lost, and since when (µs). */
  readonly lost: ReadonlySignal<NonNullable<Presence["lost"]>>;
  /** The hub cannot reach the other hubs, so it does not know who is connected. */
  readonly connectionsUnknown: ReadonlySignal<boolean>;
  /** The number a part stands at: the snapshot's, or its last patch's. */
  numberOf(part: PartName): number;
  /** The digests of the shared parts, for the parameter `have`. The own part has none: it could be guessed. */
  digests(): string;
  takeSnapshot(frame: Snapshot): void;
  takePatch(frame: Patch): Fit;
  takePresence(frame: Presence): void;
}

/** The hub names the room of those at home in Vietnamese. A screen calls it in its own language, which may change. */
function withHomeTranslated(session: SessionPart): SessionPart {
  const home = session.rooms?.[HOME];
  const name = (): string => text("words.at_home");
  if (home?.name !== forRecord(name)) return session;
  return { ...session, rooms: { ...session.rooms, [HOME]: { ...home, get name() { return name(); } } } };
}

function shown(name: PartName, part: Json): unknown {
  if (Object.keys(part).length === 0) return undefined;
  if (name === "session") return withHomeTranslated(part as unknown as SessionPart);
  return name === "people" ? toldApart(part as unknown as PeoplePart) : part;
}

export function createStore(): Store {
  const signals = new Map(PART_NAMES.map((name) => [name, signal<unknown>(undefined)]));
  const lost = signal<NonNullable<Presence["lost"]>>({});
  const presence = signal<Presence["screens"]>({});
  const connectionsUnknown = signal(false);
  let held = new Map<PartName, Held>();
  let number = -1;
  const at = (name: PartName): Held => held.get(name) ?? { number, part: {} };
  return {
    parts: Object.fromEntries(signals) as unknown as PartSignals,
    presence,
    lost,
    connectionsUnknown,
    numberOf: (name) => at(name).number,
    digests: () =>
      [...held]
        .filter(([name, { part }]) => name !== "own" && Object.keys(part).length > 0)
        .map(([name, one]) => (one.digest ??= digest(name, one.part)))
        .join("."),
    takeSnapshot(frame) {
      const before = held;
      number = frame.number;
      held = new Map();
      batch(() => {
        for (const name of PART_NAMES) {
          const part = frame.parts[name];
          const kept = frame.kept?.includes(name) ? before.get(name) : undefined;
          if (kept) held.set(name, { ...kept, number });
          else if (isObject(part)) held.set(name, { number, part });
          const target = signals.get(name);
          if (target) target.value = shown(name, at(name).part);
        }
      });
    },
    takePatch(frame) {
      const target = signals.get(frame.part);
      // A part this build has no place for: the hub is newer, and so will the page be soon.
      if (target === undefined) return "ignore";
      const before = at(frame.part);
      const verdict = fit(before.number, frame.after, frame.upto);
      if (verdict !== "apply") return verdict;
      const part = merge(before.part, isObject(frame.patch) ? frame.patch : {});
      held.set(frame.part, { number: frame.upto, part });
      target.value = shown(frame.part, part);
      return verdict;
    },
    takePresence(frame) {
      presence.value = frame.screens;
      lost.value = frame.lost ?? {};
      connectionsUnknown.value = frame.unknown ?? false;
    },
  };
}
