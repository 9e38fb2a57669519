/** The agenda as the delegate reads it: numbered, without what was dropped, with the item under way in view. */

import { type ItemState, stateOf } from "../../hub/client/item-state.ts";
import type { AgendaPart } from "../../hub/client/protocol.ts";

export interface Entry {
  readonly id: string;
  /** Its place in the programme; a dropped item keeps its number, so that the others keep theirs. */
  readonly number: number;
  readonly title: string;
  readonly state: ItemState;
}

export function entries(agenda: AgendaPart): readonly Entry[] {
  return agenda.order.flatMap((id, index) => {
    const item = agenda.items[id];
    if (item === undefined || item.stage === "dropped") return [];
    return [{ id, number: index + 1, title: item.title, state: stateOf(agenda, item) }];
  });
}
