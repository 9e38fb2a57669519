/** Keeps every page to the person for whom it was drawn. `hub/web/page_owner.py` is the server's half. */

import { holdsWork, silenceLeaveWarnings } from "./cover.ts";
import { guardSigningOut } from "./signing-out.ts";
import { owner } from "./tag.ts";
import { clearAfterOthers, forbidRefilling, markTab, watchEdits } from "./traces.ts";
import { announcePage, nameOwnerInRequests, reportActivity, watchSignIn } from "./watching.ts";

/** After the page's own listeners, which may start or stop objecting to leaving. */
function markSoon(): void {
  setTimeout(() => {
    markTab(holdsWork());
  });
}

announcePage();
if (owner !== "") {
  nameOwnerInRequests();
  reportActivity();
  forbidRefilling();
  watchEdits();
  silenceLeaveWarnings();
  guardSigningOut();
  for (const type of ["input", "blur", "pageshow", "visibilitychange"]) addEventListener(type, markSoon);
  addEventListener("pagehide", () => {
    markTab(false);
  });
  // The demonstration frames the screens of several people in one tab.
  if (window.top === window) {
    void clearAfterOthers();
    watchSignIn();
  }
}
