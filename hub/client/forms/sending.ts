/** Keeps a form with typed text on its page until the server can take it. The browser then sends it as usual. */

import en from "../../catalogue/en/unsent.json" with { type: "json" };
import vi from "../../catalogue/vi/unsent.json" with { type: "json" };
import { type Field, isField } from "./limits.ts";

/** With "explained", the check has shown its own note. */
export type Obstacle = "offline" | "refused" | "too_large" | "explained" | undefined;
type Check = (form: HTMLFormElement, action: string) => Promise<Obstacle>;

const TIMEOUT_MS = 20_000;
const LEAVING_MS = 2000; // a download leaves the page as it is
const TEXT_TYPES = new Set(["text", "textarea", "email", "tel", "url", "number"]);

export function textFields(form: HTMLFormElement): Field[] {
  return Array.from(form.elements).filter((one): one is Field => isField(one) && TEXT_TYPES.has(one.type));
}

/** Resolves to the answer, or to nothing if the server is away. */
export async function fetchInTime(url: string, options: RequestInit = {}): Promise<Response | undefined> {
  const abort = new AbortController();
  setTimeout(() => {
    abort.abort();
  }, TIMEOUT_MS);
  const answer = await fetch(url, { ...options, cache: "no-store", redirect: "manual", signal: abort.signal }).catch(
    () => null,
  );
  return answer !== null && answer.status < 500 ? answer : undefined;
}

export function probe(url: string, headers: Record<string, string> = {}): Promise<Response | undefined> {
  return fetchInTime(url, { method: "HEAD", headers });
}

/** Asks the hub whether it would take the form. The page's owner gets a new token after signing in again. */
export async function askHub(form: HTMLFormElement, action: string): Promise<Response | undefined> {
  const answer = await probe(action, { "x-form-check": "1" });
  const token = form.querySelector<HTMLInputElement>("[name=token]");
  if (token !== null) token.value = answer?.headers.get("x-form-token") ?? token.value;
  return answer;
}

/** Says why a form was not sent. */
export function showNote(form: HTMLFormElement, ...content: (Node | string)[]): void {
  document.querySelector("#not-sent-note")?.remove();
  const note = Object.assign(document.createElement("div"), { id: "not-sent-note", className: "told" });
  note.setAttribute("role", "alert");
  note.style.cssText = "display:block;grid-column:1/-1";
  note.append(...content);
  if (form.hidden) form.before(note);
  else form.prepend(note);
  note.scrollIntoView({ block: "center" });
  // The page's scripts took the form for sent, and have stopped guarding its text.
  form.dispatchEvent(new Event("unsent", { bubbles: true }));
}

function explain(form: HTMLFormElement, obstacle: "offline" | "refused" | "too_large"): void {
  const words = document.documentElement.lang === "en" ? en : vi;
  const signIn = Object.assign(document.createElement("a"), {
    href: location.href,
    target: "_blank",
    textContent: words["unsent.sign_in"],
  });
  showNote(form, words[`unsent.${obstacle}`], ...(obstacle === "refused" ? [" ", signIn] : []));
}

export function hasTypedText(form: HTMLFormElement): boolean {
  return textFields(form).some((field) => field.value !== (field.type === "textarea" ? "" : field.defaultValue));
}

export function guardSending(check: Check, prepare?: (form: HTMLFormElement) => void, needsCheck = hasTypedText): void {
  let checking = false;
  let resuming = false;

  async function send(form: HTMLFormElement, button: HTMLElement | null): Promise<void> {
    document.querySelector("#not-sent-note")?.remove();
    form.setAttribute("aria-busy", "true");
    checking = true;
    const obstacle = await check(form, button?.getAttribute("formaction") ?? form.getAttribute("action") ?? "");
    checking = false;
    setTimeout(
      () => {
        form.removeAttribute("aria-busy");
      },
      obstacle === undefined ? LEAVING_MS : 0,
    );
    if (obstacle !== undefined) {
      if (obstacle !== "explained") explain(form, obstacle);
    } else if (button?.isConnected !== false) {
      prepare?.(form);
      resuming = true;
      // Safari 15 has no `requestSubmit`.
      if (button === null) HTMLFormElement.prototype.submit.call(form);
      else button.click();
      resuming = false;
    }
  }

  // The page's scripts have already seen this press.
  for (const type of ["click", "submit"]) {
    addEventListener(
      type,
      (event) => {
        if (resuming) event.stopImmediatePropagation();
      },
      true,
    );
  }
  // This runs last, so it leaves alone the forms that a script sends itself.
  addEventListener("submit", (event) => {
    const { target: form, submitter } = event;
    if (event.defaultPrevented || !(form instanceof HTMLFormElement)) return;
    if ((submitter?.getAttribute("formmethod") ?? form.getAttribute("method")) !== "post") return;
    if (!needsCheck(form)) {
      prepare?.(form);
      return;
    }
    event.preventDefault();
    if (!checking) void send(form, submitter);
  });
}
