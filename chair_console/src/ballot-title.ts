/** The title proposed for an election's next ballot. */

import { forRecord } from "../../hub/client/catalogue.ts";
import type { ElectionShape } from "../../hub/client/protocol.ts";
import { say } from "./words.ts";

/** The election's own title may count seats or name posts that are filled by now. */
export function ballotTitle({ title, posts }: Pick<ElectionShape, "title" | "posts">): string {
  if (posts.every(({ seats, free }) => free === seats)) return title;
  const left = posts.filter(({ free }) => free > 0).map(({ name, free }) => `${String(free).padStart(2, "0")} ${name}`);
  return forRecord(() => say("desk.elect_remaining", { posts: left.join(", ") }));
}
