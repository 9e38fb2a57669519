/** What a presenter can do, on the desk and on a tablet, and why it was not done. */

import { type ReadonlySignal, signal } from "@preact/signals";
import { fetchPatiently } from "../patience.ts";
import type { Outcome } from "../asks.ts";
import { type Shelf, fetched } from "../documents/shelf.ts";
import type { Live } from "../live.ts";
import type { Command, PresentationPart } from "../protocol.ts";
import type { Sight } from "./portions.ts";
import type { Door, Presented } from "./presented.ts";
import { say } from "./words.ts";

export interface Lectern extends Presented {
  readonly live: Live;
  readonly door: Door;
  /** Why the last act did nothing. */
  readonly trouble: ReadonlySignal<string | undefined>;
  /** What may be presented. */
  shelf(): Promise<Shelf>;
  /** Each says whether it was done. */
  present(version: number, page?: number): Promise<boolean>;
  /** Unless told otherwise, whole pages stay whole. */
  show(page: number, within?: Partial<Sight>): Promise<boolean>;
  blank(blanked: boolean): Promise<boolean>;
  stop(): Promise<boolean>;
  /** Takes the wall back from a result or a fixed scene. */
  uncover(): Promise<boolean>;
}

/** Returns why the hub did not begin, if it did not. */
async function begin(path: string, fields: Record<string, string>): Promise<string | undefined> {
  const answer = await fetchPatiently(path, { method: "POST", body: new URLSearchParams(fields), redirect: "error" });
  if (answer.status === 404) return say("present.not_for_all");
  return answer.ok ? undefined : ((await answer.json()) as { refused: string }).refused;
}

/** `told` says in the screen's own words what became of a command. */
export function createLectern(live: Live, presented: Presented, door: Door, told: (outcome: Outcome) => string | undefined): Lectern {
  const trouble = signal<string | undefined>(undefined);
  const room = (): string => live.welcome.peek()?.room ?? "hall";
  const shelf = async (): Promise<Shelf> => (await fetched(`/shelf/presentable?door=${door}`)).json();
  const ask = async (made: (now: PresentationPart) => Command): Promise<boolean> => {
    const now = live.parts.presentation.peek();
    if (now === undefined) return false;
    trouble.value = told(await live.ask({ ...made(now), room: room() }));
    return trouble.value === undefined;
  };
  const show: Lectern["show"] = (page, { clause, y, whole } = {}) => ask((now) => ({
    do: "ShowPage", presentation: now.id, page, whole: whole ?? now.whole, ...(clause === undefined ? {} : { clause }), ...(y ? { y } : {}),
  }));
  return {
    ...presented, live, door, trouble, shelf, show,
    async present(version, page = 1) {
      const fields = { room: room(), page: String(page), session: document.body.dataset.served ?? "" };
      trouble.value = await shelf()
        .then(({ token }) => begin(`/shelf/presentable/${version}?door=${door}`, { ...fields, token }))
        .catch(() => say("present.unreachable"));
      return trouble.value === undefined;
    },
    blank: (blanked) => ask(({ id }) => ({ do: "BlankWall", presentation: id, blanked })),
    stop: () => ask(({ id }) => ({ do: "StopPresenting", presentation: id })),
    async uncover() {
      const [scene, now] = [live.parts.scene.peek(), live.parts.presentation.peek()];
      if (scene?.follow === false && !(await ask(() => ({ do: "FollowMeeting", style: scene.style })))) return false;
      return now !== undefined && show(now.page, now);
    },
  };
}
