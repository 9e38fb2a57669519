/** Finds a person's unsent work in this browser, and removes what they would leave behind. */

import { isField } from "../forms/limits.ts";
import { lasting, lastingKeys, passing } from "../memory.ts";
import { deleteDrafts, draftPages } from "./drafts.ts";
import { owner } from "./tag.ts";
import { everything, type Stored, write } from "./unsent-store.ts";

const LAST_OWNER = "nghitruong.owner";
const UNSENT_TABS = `nghitruong.unsent.${owner}.`;
const THIS_TAB = UNSENT_TABS + crypto.getRandomValues(new Uint32Array(2)).join("-");
/** The caches of `office/static/typing-copy.js`. */
const PAGE_COPIES = "nghitruong.";
/** Password managers and phones need these hints, and browsers restore no password. */
const KEPT_HINTS = /password|username|one-time-code/u;
const edited = new Set<Element>();
let hasWritten = false;

/** Stops the browser from refilling fields after Back or a restart, and from suggesting what was typed before. */
export function forbidRefilling(): void {
  const forbid = (element: Element | null): void => {
    if (element !== null && !KEPT_HINTS.test(element.getAttribute("autocomplete") ?? ""))
      element.setAttribute("autocomplete", "off");
  };
  for (const element of document.querySelectorAll("form, [autocomplete]")) forbid(element);
  // For the fields that a script adds later, and those outside a form.
  for (const type of ["focusin", "input"]) {
    addEventListener(
      type,
      ({ target }) => {
        if (isField(target) || target instanceof HTMLSelectElement)
          forbid(target.hasAttribute("autocomplete") ? target : (target.form ?? target));
      },
      true,
    );
  }
}

function differsFromSaved(control: Element): boolean {
  if (control instanceof HTMLSelectElement)
    return Array.from(control.options).some((option, at) => option.selected && !option.defaultSelected && at > 0);
  if (control instanceof HTMLInputElement && ["checkbox", "radio"].includes(control.type))
    return control.checked !== control.defaultChecked;
  return isField(control) && control.value !== control.defaultValue;
}

/** Whether a form was changed or came back refused, or one of the page's scripts would object to leaving. */
export function hasUnsentWork(): boolean {
  return (
    Array.from(edited).some((control) => control.isConnected && differsFromSaved(control)) ||
    (document.querySelector("script[data-posted]") !== null &&
      document.querySelector("[aria-invalid=true], .unsent-text") !== null) ||
    !dispatchEvent(new Event("beforeunload", { cancelable: true }))
  );
}

/** Whether typed text may be on the page although no form has it: in an editor, or in a step after a sent form. */
export function mayHoldText(): boolean {
  return hasWritten || document.querySelector("script[data-posted]") !== null;
}

/** Tells the other tabs whether this one has unsent work. */
export function markTab(isUnsent: boolean): void {
  lasting.set(THIS_TAB, isUnsent ? "yes" : undefined);
}

export function watchEdits(): void {
  addEventListener(
    "input",
    ({ target }) => {
      const isControl = isField(target) || target instanceof HTMLSelectElement;
      if (isControl && target.form?.getAttribute("method") === "post") edited.add(target);
      hasWritten ||=
        target instanceof HTMLTextAreaElement || (target instanceof HTMLElement && target.isContentEditable);
    },
    true,
  );
}

export function countOtherUnsentTabs(): number {
  return lastingKeys(UNSENT_TABS).filter((key) => key !== THIS_TAB).length;
}

/** The device's name and the counter's unused codes are not work, and stay: a clerk gets only so many codes a day. */
async function ownRecords(): Promise<Stored[]> {
  const records = await everything().catch((): Stored[] => []);
  return records.filter(
    (record) => record.owner === owner && record.meeting !== undefined && record.slips === undefined,
  );
}

/** Counts the owner's stored entries and drafts, by the page that sends them. */
export async function countStored(): Promise<Map<string, number>> {
  const counts = new Map<string, number>();
  const pages = [...(await ownRecords()).map(({ page = "/" }) => page), ...draftPages()];
  for (const page of pages) counts.set(page, (counts.get(page) ?? 0) + 1);
  return counts;
}

async function dropPageCopies(): Promise<void> {
  if (!("caches" in window)) return; // as over plain HTTP
  const names = (await caches.keys()).filter((name) => name.startsWith(PAGE_COPIES));
  await Promise.all(names.map((name) => caches.delete(name)));
}

/** Forgets what this tab has kept for a reload. */
export function clearTab(): void {
  try {
    sessionStorage.clear();
  } catch {
    // Storage is switched off, so nothing was kept.
  }
}

/** Removes what the last person's pages have kept, except their unsent entries, which wait for them. */
export async function clearAfterOthers(): Promise<void> {
  if ((passing.get(LAST_OWNER) ?? owner) !== owner) clearTab();
  passing.set(LAST_OWNER, owner);
  const last = lasting.get(LAST_OWNER) ?? owner;
  lasting.set(LAST_OWNER, owner);
  // A copy opens without a network, where nothing could tell who is reading.
  if (last !== owner) await Promise.allSettled([dropPageCopies()]);
}

/** Deletes the owner's unsent entries and drafts, and the copies of pages. */
export async function clearBrowser(): Promise<void> {
  for (const key of lastingKeys(UNSENT_TABS)) lasting.set(key, undefined);
  deleteDrafts();
  const slots = Object.fromEntries((await ownRecords()).map(({ slot }) => [slot, null]));
  await Promise.allSettled([write(slots), dropPageCopies()]);
}
