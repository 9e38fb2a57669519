/** The page that is presented, fetched whole before it is shown, and whether the wall shows it just now. */

import { type ReadonlySignal, computed, effect, signal } from "@preact/signals";
import { type DocumentFacts, fetched } from "../documents/shelf.ts";
import type { Live } from "../live.ts";
import { past } from "../past.ts";
import type { Pointer, PresentationPart, ScenePart } from "../protocol.ts";
import type { Heading } from "./clauses.ts";
import type { Print } from "./portions.ts";

export type Door = "seat" | "desk" | "wall";

/** A page as /shelf/presented describes it, and the address of its picture in this browser. */
export interface Leaf extends Print {
  readonly document: DocumentFacts;
  /** The version's. */
  readonly number: number;
  readonly scanned: boolean;
  readonly headings: readonly Heading[];
  readonly picture: string;
}

/** A page, and the presentation as it last was on that page. */
export interface Shown extends PresentationPart {
  readonly leaf: Leaf;
}

export interface OnWall {
  readonly blanked: boolean;
  readonly shown: Shown | undefined;
  readonly pointer: ReadonlySignal<Pointer | undefined>;
}

export interface Presented {
  /** The page before stays until the next has come, but never beyond a failure or its presentation. */
  readonly shown: ReadonlySignal<Shown | undefined>;
  readonly failed: ReadonlySignal<boolean>;
  /** Undefined while the wall shows something else. */
  readonly onWall: ReadonlySignal<OnWall | undefined>;
}

const AGAIN_MS = 2000;
/** Longer than a scene takes to give way. */
const RELEASE_MS = 2000;
/** Long enough for a result to be read out. */
const RESULT_US = 30_000_000;

/** A running vote and a scene that the desk has fixed go first; a result until it is read out or the presenter goes on. */
export function isCovered(scene: ScenePart | undefined, shownAt: number, now: () => number): boolean {
  if (scene === undefined || !scene.follow || scene.kind === "vote" || scene.kind === "sealing") return true;
  const declared = scene.kind === "result" ? scene.vote?.declared_at : undefined;
  return declared !== undefined && declared >= shownAt && now() < declared + RESULT_US;
}

const describedAt = async (path: string, door: Door): Promise<Omit<Leaf, "picture">> => (await fetched(`${path}/words?door=${door}`)).json();

async function leafAt(path: string, door: Door): Promise<Leaf> {
  const [told, picture] = await Promise.all([
    describedAt(path, door),
    fetched(`${path}?door=${door}`).then((answer) => answer.blob()),
  ]);
  return { ...told, picture: URL.createObjectURL(picture) };
}

const placeOf = (now: PresentationPart): string => `${past ?? "/shelf"}/presented/${now.version}/${now.page}`;

/** For a screen that has the picture already, and asks the hub once a page. */
export function createPrints(door: Door): (now: PresentationPart) => Promise<Print> {
  let last: { place: string; print: Print } | undefined;
  return async (now) => {
    const place = placeOf(now);
    if (last?.place !== place) last = { place, print: await describedAt(place, door) };
    return last.print;
  };
}

/** Brings the page at a place again and again until it has come; returns what gives up. */
function bring(place: string, door: Door, tell: (leaf: Leaf | undefined) => void): () => void {
  let wanted = true;
  let again: ReturnType<typeof setTimeout> | undefined;
  const attempt = (): void => void leafAt(place, door).then((leaf) => (wanted ? tell(leaf) : URL.revokeObjectURL(leaf.picture)), () => {
    if (!wanted) return;
    tell(undefined);
    if (past === undefined) again = setTimeout(attempt, AGAIN_MS);
  });
  attempt();
  return () => {
    wanted = false;
    clearTimeout(again);
  };
}

/** `wanted` keeps a screen that seldom shows the page from fetching every one. */
export function createPresented(live: Pick<Live, "parts" | "now" | "following">, door: Door, wanted: () => boolean = () => true): Presented {
  const presentation = computed(() => (wanted() ? live.parts.presentation.value : undefined));
  const place = computed(() => presentation.value && placeOf(presentation.value));
  const shown = signal<Shown | undefined>(undefined);
  const failed = signal(false);
  effect(() => {
    const now = presentation.value;
    const before = shown.peek();
    if (before && now?.version !== before.version) shown.value = undefined;
    else if (before && now?.page === before.page) shown.value = { ...now, leaf: before.leaf };
  });
  effect(() => {
    failed.value = false;
    return place.value === undefined ? undefined : bring(place.value, door, (leaf) => {
      const now = presentation.peek();
      failed.value = leaf === undefined;
      shown.value = now && leaf && { ...now, leaf };
    });
  });
  const picture = computed(() => shown.value?.leaf.picture);
  effect(() => {
    const address = picture.value;
    return () => void (address && setTimeout(() => URL.revokeObjectURL(address), RELEASE_MS));
  });
  const covered = computed(() => !presentation.value || isCovered(live.parts.scene.value, presentation.value.shown_at, () => live.now.value));
  const onWall = computed(() => (covered.value ? undefined : { blanked: presentation.value?.blanked === true, shown: shown.value, pointer: live.following.pointer }));
  return { shown, failed, onWall };
}
