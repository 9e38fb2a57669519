/** Takes a page out of the document while its owner is away, and puts it back as it was. */

import { COVER_ID, UNCOVERED } from "./covered.ts";
import { button, element, newTabLink, panel, paragraph, say } from "./panel.ts";
import { signInPath } from "./tag.ts";
import { clearTab, hasUnsentWork } from "./traces.ts";

interface Covered {
  readonly body: HTMLElement;
  readonly title: string;
  readonly scrolled: number;
  readonly isUnsent: boolean;
  reason: string;
}

let covered: Covered | undefined;
let isLeaving = false;

/** Whether the page has unsent work, on screen or behind the cover. */
export function holdsWork(): boolean {
  return !isLeaving && (covered?.isUnsent ?? hasUnsentWork());
}

export function cover(reason: string): void {
  if (isLeaving || covered?.reason === reason) return;
  covered ??= {
    body: document.body,
    title: document.title,
    scrolled: scrollY,
    isUnsent: hasUnsentWork(),
    reason,
  };
  covered.reason = reason;
  const notice = panel(
    "main",
    say("owner.title"),
    paragraph(reason),
    paragraph(say("owner.waits")),
    newTabLink(say("owner.sign_in"), signInPath),
    button(say("owner.leave"), () => {
      leave("/");
    }),
  );
  document.title = say("owner.title");
  document.body = Object.assign(element("body", "display:block", notice), { id: COVER_ID });
  notice.tabIndex = -1;
  notice.focus();
}

export function uncover(): void {
  if (isLeaving || covered === undefined) return;
  const { body, title, scrolled } = covered;
  covered = undefined;
  document.body = body;
  document.title = title;
  document.querySelector("#not-sent-note")?.remove(); // it names somebody who has gone
  scrollTo(0, scrolled);
  dispatchEvent(new Event(UNCOVERED));
}

/** Replaces the page in the tab's history, without asking about its unsent work. */
export function leave(address: string): void {
  if (isLeaving) return;
  isLeaving = true;
  document.body.style.setProperty("display", "none", "important");
  clearTab();
  location.replace(address);
}

/** Must be called before the page's own scripts listen. */
export function silenceLeaveWarnings(): void {
  addEventListener(
    "beforeunload",
    (event) => {
      if (isLeaving) event.stopImmediatePropagation();
    },
    true,
  );
}
