/** The one place that says where the tablet reads documents from. */

import { type Source, hubSource } from "../../../hub/client/documents/shelf.ts";
import { withCopies } from "./offline/sources.ts";

export function createSource(): Source {
  return withCopies(hubSource("seat"));
}
