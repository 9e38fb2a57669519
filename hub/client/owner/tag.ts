/** Whose page this is. `hub/web/page_owner.py` writes it on the script's element. */

const script = "document" in globalThis ? document.querySelector<HTMLElement>("script[data-owner]") : null;
const data = script?.dataset ?? {};

/** The tag of the person for whom this page was drawn, or "" if anybody may open it. */
export const owner = data.owner ?? "";
/** How that person signed in, and on which page. */
export const door = data.door ?? "";
export const signInPath = data.signIn ?? "/sign-in";
