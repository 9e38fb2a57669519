/** The one place that says where the tablet reads documents from. Whatever keeps copies wraps the source here. */

import { type Source, hubSource } from "../../../hub/client/documents/shelf.ts";

export function createSource(): Source {
  return hubSource("seat");
}
