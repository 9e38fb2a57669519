/** Where a delegate answers notices and opinion forms: pages of the office, outside this screen. */

import type { MenuAct } from "../../hub/client/parts/Menu.tsx";
import type { Tablet } from "./tablet.ts";
import { isDelegate, todos } from "./todos.ts";
import { say } from "./words.ts";

const OWN_PAGES = "/my";
export const MEETINGS = "/meetings?door=seat";

function homeLabel(): string {
  const count = todos.value.length;
  return count === 0 ? say("tablet.own_pages") : `${say("tablet.own_pages")} (${count})`;
}

export function ownPageActs(tablet: Tablet): readonly MenuAct[] {
  const own: MenuAct = { id: "own-pages", label: homeLabel(), icon: "page", onAct: () => location.assign(OWN_PAGES) };
  const { parts, welcome, allowed } = tablet.live;
  const desk: MenuAct = { id: "desk", label: say("tablet.to_desk"), icon: "screen", onAct: () => location.assign(`/desk?session=${welcome.value?.session}`) };
  const leads = parts.session.value?.host && (allowed("WriteNote") || allowed("TakePresiding"));
  return [...leads ? [desk] : [], ...isDelegate(tablet) ? [own] : []];
}
