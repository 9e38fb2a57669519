/** Which places of the wall show somebody just now, and whom. Pure. */

export type Kind = "stage" | "faces" | "screen";
export type Slotted = { readonly [K in Kind]?: readonly string[] };

/** The places of a kind that are somebody's and in which frames come. */
export function seenIn(slots: Slotted, shown: ReadonlySet<string>, kind: Kind): readonly number[] {
  return (slots[kind] ?? []).flatMap((key, place) => (key !== "" && shown.has(`${kind}:${place}`) ? [place] : []));
}

/** Whether a party's camera shows somebody: their own, or that of the room they sit in. */
export function carrying(key: string, person: string, room: string | undefined): boolean {
  return key === `person/${person}` || (room !== undefined && key === `room/${room}`);
}

export const TILES = 6;
export const TURN_US = 20_000_000;

/** Who has a tile in this turn. Whoever `stays` has one of the first; the others take turns, and no tile is left empty. */
export function turned(all: readonly string[], stays: readonly string[], tiles: number, turn: number): readonly string[] {
  if (all.length <= tiles) return all;
  const kept = all.filter((key) => stays.includes(key)).slice(0, tiles);
  const rest = all.filter((key) => !kept.includes(key));
  const free = tiles - kept.length;
  const from = (turn * free) % rest.length;
  return [...kept, ...[...rest, ...rest].slice(from, from + free)];
}
