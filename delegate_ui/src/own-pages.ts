/** Where a delegate answers notices and opinion forms: pages of the office, outside this screen. */

import type { MenuAct } from "../../hub/client/parts/Menu.tsx";
import type { Tablet } from "./tablet.ts";
import { say } from "./words.ts";

export const OWN_PAGES = "/my";

export const isDelegate = ({ live }: Tablet): boolean => live.parts.own.value?.roles.includes("delegate") ?? false;

export function ownPageActs(tablet: Tablet): readonly MenuAct[] {
  return isDelegate(tablet) ? [{ id: "own-pages", label: say("tablet.own_pages"), icon: "page", onAct: () => location.assign(OWN_PAGES) }] : [];
}
