/** Whether the screen is as narrow as a phone's, also through large text. The style sheets use the same width. */

import { signal } from "@preact/signals";

const query = matchMedia("(max-width: 34rem)");

export const narrow = signal(query.matches);

query.addEventListener("change", () => {
  narrow.value = query.matches;
});
