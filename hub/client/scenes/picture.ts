/** What the hall sees at one moment, and which scene is drawn of it; the desk's preview is made of the same. */

import type { ReadonlySignal } from "@preact/signals";
import { withPublicAmendments } from "../adopted-amendments.ts";
import type { Link } from "../link.ts";
import type { Away } from "../parts/LinkState.tsx";
import type { OnWall } from "../presenting/presented.ts";
import { promisesOnWall } from "../promises.ts";
import type { Parts, SceneKind, ScenePart, VotePart } from "../protocol.ts";
import type { PartSignals } from "../store.ts";
import { linkShown } from "../told.ts";
import { boxOf } from "./box-facts.ts";

const NAMES = ["session", "agenda", "people", "plan", "attendance", "floor", "questioning", "scene", "proceedings", "groups", "versions", "elections"] as const;

export type Picture = { readonly [N in (typeof NAMES)[number]]: Parts[N] | undefined } & {
  readonly box?: Parts["box"] | undefined;
  /** The session's number, as the hub last said it: a wall stays on from one session to the next. */
  readonly served?: number | undefined;
  /** Why, and since when, the open vote on the wall is not known to go on. */
  readonly stopped?: Away | undefined;
  /** The document that is presented, while nothing covers it. */
  readonly presented?: OnWall | undefined;
};

/** The wall keeps calm through any trouble, but a vote must not seem to run out while perhaps nobody can vote. */
function stoppedBy(link: ReadonlySignal<Link> | undefined, vote: VotePart | undefined): Away | undefined {
  if (vote?.stage !== "open" || link?.value.heardAt === undefined) return undefined;
  const shown = linkShown(link.value, link.value.heardAt);
  return "since" in shown ? shown : undefined;
}

/** From when on (µs) the clock of that vote stands. */
export function stoppedAt({ stopped }: Picture): number | undefined {
  return stopped && stopped.since * 1000;
}

type Read = Pick<PartSignals, (typeof NAMES)[number] | "box">;

/** Everything a scene may need, as it stands now; read inside an effect it tells of every change. */
export function pictureOf(parts: Read, link?: ReadonlySignal<Link>): Picture {
  return {
    session: parts.session.value,
    agenda: parts.agenda.value,
    people: parts.people.value,
    plan: parts.plan.value,
    attendance: parts.attendance.value,
    floor: parts.floor.value,
    questioning: parts.questioning.value,
    scene: parts.scene.value,
    proceedings: parts.proceedings.value,
    groups: parts.groups.value,
    versions: parts.versions.value,
    elections: parts.elections.value,
    box: parts.box.value,
    stopped: stoppedBy(link, parts.scene.value?.vote),
  };
}

/** The scenes there are to draw: *product* before anything is known, *closed* for a sitting behind closed doors. */
export type Drawn = SceneKind | "product" | "closed" | "document" | "promise";

/** The scene that is drawn: the one asked for, or the nearest that has something to show. */
export function drawn(picture: Picture): Drawn {
  const { session, scene, presented } = picture;
  if (session === undefined) return "product";
  if (session.hidden) return "closed";
  if (scene === undefined) return "welcome";
  if (presented?.blanked) return "blank";
  if (presented?.shown) return "document";
  if (showsPromise(picture, scene)) return "promise";
  const { kind } = scene;
  if (kind === "vote" && shows("trackers", picture)) return "trackers";
  return shows(kind, picture) ? kind : instead(picture);
}

const BEHIND_PROMISES: ReadonlySet<SceneKind> = new Set(["questioning", "speaker", "item", "welcome"]);

/** A promise that was just shown comes before who speaks, and before an older result; never before a vote or a break. */
function showsPromise({ questioning }: Picture, { follow, kind, vote }: ScenePart): boolean {
  const [latest] = promisesOnWall(questioning);
  if (latest === undefined || !(follow || kind === "questioning")) return false;
  return BEHIND_PROMISES.has(kind) || (kind === "result" && (vote?.declared_at ?? 0) < latest.shown_at);
}

function shows(kind: SceneKind, { agenda, attendance, box, floor, groups, questioning, scene, session }: Picture): boolean {
  switch (kind) {
    case "gallery": return session?.stage !== "closed";
    case "item": return agenda?.under_way !== undefined;
    case "speaker": return floor?.speech !== undefined;
    case "questioning": return questioning?.respondent !== undefined;
    case "queue": return floor !== undefined;
    case "vote": return scene?.vote !== undefined;
    case "result": return scene?.vote?.sheet_result !== undefined || (scene?.vote?.result !== undefined && scene.vote.tally !== undefined);
    case "sealing": return box?.sealing !== undefined;
    case "trackers": return boxOf(box, scene?.vote)?.trackers !== undefined;
    case "attendance": return attendance !== undefined;
    case "summary": return groups?.summaries[scene?.summary ?? ""] !== undefined;
    default: return true;
  }
}

function instead({ agenda }: Picture): Drawn {
  return agenda?.under_way === undefined ? "welcome" : "item";
}

/** One and the same as long as the scene stays: another key is another picture, and the wall changes over to it. */
export function sceneKey(picture: Picture): string {
  const kind = drawn(picture);
  return [kind, aboutWhat(kind, picture)].join(":");
}

function aboutWhat(kind: Drawn, { agenda, floor, scene }: Picture): string {
  switch (kind) {
    case "item": return agenda?.under_way ?? "";
    case "speaker": return floor?.speech?.id ?? "";
    case "vote": return scene?.vote?.id ?? "";
    case "result": return `${scene?.vote?.id ?? ""}:${scene?.style ?? ""}`;
    case "notice": return scene?.text ?? "";
    case "summary": return scene?.summary ?? "";
    default: return "";
  }
}

/** A scene somebody at the desk thinks of showing. */
export interface Idea {
  readonly kind: SceneKind;
  readonly style?: string;
  readonly text?: string;
}

/** What the hall would see; `vote` is the desk's own, of which only that is taken which the hall may see. */
export function pictureWith(picture: Picture, idea: Idea, vote?: VotePart): Picture {
  const before = picture.scene;
  const shown = vote === undefined ? before?.vote : hallsVote(withPublicAmendments(vote));
  const scene: ScenePart = {
    ...before,
    kind: idea.kind,
    follow: false,
    style: idea.style ?? before?.style ?? "bars",
    text: idea.text ?? "",
    ...(shown === undefined ? {} : { vote: shown }),
  };
  return { ...picture, scene };
}

const CLOSED: ReadonlySet<VotePart["stage"]> = new Set(["closed", "declared"]);

/** Counts by choice stay at the desk until the vote's own visibility lets the hall see them. */
export function hallsVote(vote: VotePart): VotePart {
  if (vote.stage === "declared") return vote;
  const { tally, choices: _, voted: __, sheet_result: ___, ...rest } = vote;
  const allowed = vote.form === "named"
    && (vote.visibility === "live" || (vote.visibility === "after_close" && CLOSED.has(vote.stage)));
  return allowed && tally !== undefined ? { ...rest, tally } : rest;
}
