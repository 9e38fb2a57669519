/** What documents add to the list behind ⋯. */

import { say } from "../../../hub/client/documents/words.ts";
import { type MenuAct, grouped } from "../../../hub/client/parts/Menu.tsx";
import type { Tablet } from "../tablet.ts";
import { exportActs } from "./notes/Export.tsx";
import { hasDocuments, maySearch, toSearch, toShelf } from "./showing.ts";

export function documentActs(tablet: Tablet): readonly MenuAct[] {
  const search: MenuAct = { id: "search", icon: "search", label: say("reader.search_documents"), onAct: () => toSearch(tablet) };
  // With documents, their list has the search key.
  if (!hasDocuments(tablet)) return [...(maySearch(tablet) ? [search] : []), ...exportActs(tablet.notes)];
  const shelf: MenuAct = { id: "documents", icon: "page", label: say("reader.documents"), onAct: () => toShelf(tablet) };
  const speech: MenuAct = { id: "speech", icon: "microphone", label: say("reader.speech"), onAct: () => { tablet.view.value = { is: "speech" }; } };
  return [...grouped(say("reader.menu_documents"), [shelf, ...exportActs(tablet.notes)]), ...(tablet.live.allowed("YieldFloor") ? [speech] : [])];
}
