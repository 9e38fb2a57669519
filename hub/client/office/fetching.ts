/** `fetchPatiently` for the office's plain scripts, which import it as `bundle/fetching.js`. */

import { noteTrip, pageTrip } from "../patience.ts";

noteTrip(pageTrip());

export { fetchPatiently } from "../patience.ts";
