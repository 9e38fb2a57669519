/** One moment of a verifiable vote: gold key, advice and words to read are made together, so that they agree. */

import { type NextAct, DUE } from "../act.ts";
import { type Facts, nameOf } from "../facts.ts";
import { type Phrase, type Words, say } from "../words.ts";
import type { BoxWay } from "./ways.ts";

export interface BoxLead {
  readonly act: NextAct;
  readonly advice: Words;
  readonly trouble?: boolean;
  readonly aloud?: Phrase;
  /** Read out after those words. */
  readonly code?: string | undefined;
}

export function due(way: BoxWay, bold: Words): NextAct {
  return { mode: "now", act: way.label[0], icon: "lock", small: DUE, bold, ...way };
}

export function awaiting(label: Words, bold: Words): NextAct {
  return { mode: "locked", act: "box:wait", label, small: ["desk.box.waiting"], bold };
}

/** The right column lists them all. */
export function named(f: Facts, people: readonly string[], most = 8): string {
  const names = people.slice(0, most).map((person) => nameOf(f, person)).join(", ");
  return people.length > most ? say("desk.box.and_more", { names, count: people.length - most }) : names;
}
