/** What people count by hand, and what remote rooms have counted beside it. Pure. */

import type { VotePart } from "../../hub/client/protocol.ts";
import type { Facts } from "./facts.ts";

export const HANDS = ["in_favour", "against", "abstain"] as const;
export const PAPER = ["issued", "returned", "invalid", ...HANDS] as const;
export type Figures = Readonly<Record<(typeof PAPER)[number], number>>;

/** The hall's hands and those of all rooms and homes together. */
export function withRooms(vote: Pick<VotePart, "form" | "hands" | "afar">, figures: Figures): Figures {
  if (vote.form !== "hands") return figures;
  const rooms = [...Object.values(vote.hands ?? {}), ...(vote.afar?.home ? [vote.afar.home] : [])];
  const sum = (field: (typeof HANDS)[number]): number => rooms.reduce((all, room) => all + room[field], figures[field]);
  return { ...figures, in_favour: sum("in_favour"), against: sum("against"), abstain: sum("abstain") };
}

/** Fields by their names, as they stand typed. */
export type Typed = Readonly<Record<string, string>>;

/** All figures at first; once two entries differ, only those in which they do. */
export function askedFor({ count }: VotePart): readonly string[] {
  return count?.differing.length ? count.differing : count?.figures ?? [];
}

/** A person's invalid lines may be left blank, which means none. */
export function isRequired(name: string): boolean {
  return !name.startsWith("line_invalid-");
}

export function untyped(vote: VotePart, typed: Typed): readonly string[] {
  return askedFor(vote).filter((name) => !typed[name] && isRequired(name));
}

/** What is handed in: of hands, those of the hall. */
export function figuresOf(vote: VotePart, typed: Typed): Readonly<Record<string, number>> {
  return Object.fromEntries(askedFor(vote).map((name) => [name, Number(typed[name] ?? "")]));
}

/** What the figures add up to, and what they are held against; nothing while only some are asked for. */
export function sumOf(vote: VotePart, typed: Typed): { readonly sum: number; readonly whole: number } | undefined {
  if (vote.count?.differing.length) return undefined;
  const figures = figuresOf(vote, typed);
  const sum = ["valid", "invalid", ...HANDS].reduce((all, name) => all + (figures[name] ?? 0), 0);
  return { sum, whole: figures["returned"] ?? vote.afar?.in_hall ?? vote.present };
}

/** Whether figures are still wanted, rather than a confirmation of those that are there. */
export function wantsFigures({ count, entry }: VotePart): boolean {
  return count !== undefined && entry === undefined && (count.by.length < 2 || count.differing.length > 0);
}

/** How many delegates afar a count of hands still lacks; those at home can press only while the vote is open. */
export function awaited({ afar, hands, stage }: VotePart): number {
  if (afar === undefined || afar.settled) return 0;
  return Object.entries(afar.rooms).reduce((all, [room, count]) => all + (hands?.[room] ? 0 : count), stage === "open" ? afar.missing.length : 0);
}

/** A secretary or clerk who is signed in here has proven who they are. */
export function isOwnDesk(f: Facts, person: string): boolean {
  return person === f.own?.person && f.may("EnterPaper");
}

/** Who may begin without a card: the office at its own desk, then two of a demonstration's people, who have none. */
export function withoutCard(f: Facts, { count }: VotePart): readonly string[] {
  if (count === undefined) return [];
  const due = count.differing.length > 0 ? count.by : count.counters.filter((one) => !count.by.includes(one));
  const samples = f.session?.demonstration ? due.filter((one) => !isOwnDesk(f, one)).slice(0, 2) : [];
  return [...due.filter((one) => isOwnDesk(f, one)), ...samples];
}
