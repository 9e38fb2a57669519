/** Signs out: warns of unsent work first, and clears the browser once the hub has ended the sign-in. */

import { askHub, fetchInTime } from "../forms/sending.ts";
import { holdsWork, leave } from "./cover.ts";
import { button, element, panel, paragraph, say } from "./panel.ts";
import { signInPath } from "./tag.ts";
import { clearBrowser, countOtherUnsentTabs, countStored } from "./traces.ts";
import { announceSignOut, OTHER_PERSON } from "./watching.ts";

/** Shows a question, and resolves to whether the user pressed `goOn` rather than stayed. */
function ask(title: string, content: Node[], goOn?: string): Promise<boolean> {
  const dialog = panel("dialog", title, ...content);
  const closing = (label: string, answer: string): HTMLElement =>
    button(label, () => {
      dialog.close(answer);
    });
  const stay = closing(say("owner.stay"), "");
  dialog.append(stay, ...(goOn === undefined ? [] : [closing(goOn, "yes")]));
  // The office's shortcuts would take Esc for "go back".
  dialog.addEventListener("keydown", (event) => {
    event.stopPropagation();
  });
  document.body.append(dialog);
  dialog.showModal();
  stay.focus();
  return new Promise((resolve) => {
    dialog.addEventListener("close", () => {
      dialog.remove();
      resolve(dialog.returnValue === "yes");
    });
  });
}

async function listUnsent(): Promise<HTMLElement[]> {
  const tabs = countOtherUnsentTabs();
  const lines: (Node | string)[] = [];
  if (holdsWork()) lines.push(say("owner.in_this_tab"));
  if (tabs > 0) lines.push(say("owner.in_other_tabs", tabs));
  for (const [href, count] of await countStored())
    lines.push(Object.assign(element("a", "text-decoration:underline", say("owner.stored", count)), { href }));
  return lines.map((line) => element("li", "margin:.5rem 0", line));
}

async function signOut(form: HTMLFormElement): Promise<void> {
  const unsent = await listUnsent();
  const warning = [paragraph(say("owner.unsent")), element("ul", "padding-left:1.5rem;list-style:disc", ...unsent)];
  if (unsent.length > 0 && !(await ask(say("owner.unsent_title"), warning, say("owner.discard")))) return;
  if ((await askHub(form, form.action))?.status === OTHER_PERSON) return;
  const token = form.querySelector<HTMLInputElement>("[name=token]")?.value ?? "";
  const answer = await fetchInTime(form.action, { method: "POST", body: new URLSearchParams({ token }) });
  if (answer?.type !== "opaqueredirect") {
    await ask(say("owner.unreached_title"), [paragraph(say("owner.unreached"))]);
    return;
  }
  await clearBrowser();
  announceSignOut();
  leave(signInPath);
}

export function guardSigningOut(): void {
  let isBusy = false;
  addEventListener(
    "submit",
    (event) => {
      const form = event.target;
      if (!(form instanceof HTMLFormElement) || form.getAttribute("action")?.startsWith("/sign-out") !== true) return;
      event.preventDefault();
      event.stopImmediatePropagation();
      if (isBusy) return;
      isBusy = true;
      void signOut(form).finally(() => {
        isBusy = false;
      });
    },
    true,
  );
}
