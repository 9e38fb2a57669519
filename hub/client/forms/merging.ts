/**
 * Brings into a form what was saved elsewhere after its page opened, by comparing it with a fresh copy.
 * This covers what the server cannot see in a logged row: tick boxes, and a meeting's journal.
 */

import en from "../../catalogue/en/unsent.json" with { type: "json" };
import vi from "../../catalogue/vi/unsent.json" with { type: "json" };
import { fetchInTime, showNote } from "./sending.ts";

type Control = HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement;
type Change = { mine: Control; theirs: Control; clashes: boolean };

const PER_PAGE = /^(?:token|ask|workspace)$/u;
const VERSION = /^(?:seen|version|was[:-].*)$/u;
const LIST_SELECTION = /^(?:row|all)$/u;

/** Such a page was filled in from the user's input, not from what is saved. */
export function answersPost(): boolean {
  return document.querySelector("script[data-posted]") !== null;
}

function isTick(control: Control): control is HTMLInputElement {
  return control.type === "checkbox" || control.type === "radio";
}

function controls(form: HTMLFormElement): Control[] {
  return Array.from(form.elements).filter((one): one is Control =>
    one.matches("input[name], textarea[name], select[name]"),
  );
}

function hiddenFields(form: HTMLFormElement): Control[] {
  return controls(form).filter((one) => one.type === "hidden" && !PER_PAGE.test(one.name));
}

/** All fields of a form with `data-edits`. Elsewhere only ticks, since a text may be a suggestion, such as the time. */
export function comparedFields(form: HTMLFormElement): Control[] {
  const fields = controls(form).filter(
    (one) => !one.disabled && !/^(?:hidden|file|password|submit|select-multiple)$/u.test(one.type),
  );
  if (form.hasAttribute("data-edits")) return fields;
  // With a version of the whole form or of one field, the handler checks it.
  const hidden = new Set(hiddenFields(form).map((one) => one.name));
  if (hidden.has("seen") || hidden.has("version")) return [];
  return fields.filter((one) => isTick(one) && !LIST_SELECTION.test(one.name) && !hidden.has(`was:${one.name}`));
}

/** Forms with one action differ in their hidden fields, such as an item's id. */
function identity(form: HTMLFormElement): string {
  const ids = hiddenFields(form).filter((one) => !VERSION.test(one.name));
  return JSON.stringify([
    form.getAttribute("action"),
    form.getAttribute("id"),
    ids.map((one) => [one.name, one.value]),
  ]);
}

function keyOf(control: Control): string {
  return isTick(control) ? `${control.name}=${control.value}` : control.name;
}

/** The value that the server put there. */
function initial(control: Control): string {
  if (control instanceof HTMLSelectElement) {
    return (Array.from(control.options).find((option) => option.defaultSelected) ?? control.options[0])?.value ?? "";
  }
  return isTick(control) ? String(control.defaultChecked) : control.defaultValue;
}

function current(control: Control): string {
  return isTick(control) ? String(control.checked) : control.value;
}

function changesIn(form: HTMLFormElement, fresh: HTMLFormElement): Change[] {
  const remaining = comparedFields(fresh);
  const fields = comparedFields(form);
  return fields.flatMap((mine) => {
    const at = remaining.findIndex((one) => keyOf(one) === keyOf(mine));
    const [theirs] = at < 0 ? [] : remaining.splice(at, 1);
    if (theirs === undefined || initial(theirs) === initial(mine)) return [];
    const group = mine.type === "radio" ? fields.filter((one) => one.name === mine.name) : [mine];
    const edited = group.some((one) => current(one) !== initial(one));
    return [{ mine, theirs, clashes: edited && current(mine) !== initial(theirs) }];
  });
}

/** Makes the saved value the field's initial one, and also its current one unless `keepMine`. */
function take({ mine, theirs }: Change, keepMine: boolean): void {
  const value = keepMine ? current(mine) : initial(theirs);
  if (mine instanceof HTMLSelectElement) {
    const saved = theirs.querySelector("option[selected]");
    if (saved !== null && !Array.from(mine.options).some((one) => one.value === initial(theirs)))
      mine.append(saved.cloneNode(true));
    for (const option of mine.options) option.defaultSelected = option.value === initial(theirs);
    mine.value = value;
  } else if (isTick(mine)) {
    mine.checked = value === "true"; // first, or the new default would move a radio group's choice
    mine.defaultChecked = initial(theirs) === "true";
  } else {
    mine.defaultValue = initial(theirs);
    mine.value = value;
  }
  if (!keepMine && (mine.type !== "radio" || value === "true"))
    mine.dispatchEvent(new Event("change", { bubbles: true }));
}

function labelOf(control: Control): string {
  const ids = control.getAttribute("aria-labelledby")?.split(" ");
  const labels = ids?.map((id) => document.querySelector(`#${CSS.escape(id)}`)) ?? Array.from(control.labels ?? []);
  const texts = labels.map((label) => {
    const parts = Array.from(label?.childNodes ?? []).filter((node) => !node.contains(control));
    return parts
      .map((node) => node.textContent)
      .join(" ")
      .trim();
  });
  return control.getAttribute("aria-label") ?? texts.join(", ");
}

function lineFor(change: Change, words: typeof vi): HTMLElement {
  const { mine, theirs, clashes } = change;
  let saved = theirs instanceof HTMLSelectElement ? theirs.selectedOptions[0]?.text : theirs.value;
  if (isTick(theirs)) saved = words[theirs.defaultChecked ? "unsent.ticked" : "unsent.unticked"];
  const line = document.createElement("li");
  line.style.cssText = "margin-top:.75rem;white-space:pre-line;overflow-wrap:anywhere";
  const label = Object.assign(document.createElement("b"), { textContent: labelOf(mine) });
  line.append(label, `: ${saved === undefined || saved === "" ? "–" : saved}`);
  if (clashes) {
    const button = Object.assign(document.createElement("button"), {
      type: "button",
      className: "key",
      textContent: words["unsent.use_saved"],
    });
    const offer = Object.assign(document.createElement("p"), { textContent: `${words["unsent.mine_kept"]} ` });
    button.addEventListener("click", () => {
      take(change, false);
      offer.remove();
      mine.focus();
    });
    offer.append(button);
    line.append(offer);
  }
  return line;
}

/** The user has now seen the saved values, unless the fresh form has other fields than this one. */
function renewVersions(form: HTMLFormElement, fresh: HTMLFormElement): void {
  const keys = (one: HTMLFormElement) => JSON.stringify(comparedFields(one).map((field) => keyOf(field)));
  if (keys(form) !== keys(fresh)) return;
  for (const field of hiddenFields(form).filter((one) => VERSION.test(one.name))) {
    field.value = hiddenFields(fresh).find((one) => one.name === field.name)?.value ?? field.value;
  }
}

/** Merges what was saved elsewhere and tells the user. Resolves to whether there was anything. */
export async function mergeSaved(form: HTMLFormElement): Promise<boolean> {
  if (answersPost() || comparedFields(form).length === 0) return false;
  const html = await (await fetchInTime(location.href))?.text().catch(() => "");
  const page = new DOMParser().parseFromString(html ?? "", "text/html");
  const twins = (within: Document) => Array.from(within.forms).filter((one) => identity(one) === identity(form));
  const fresh = twins(page).length === twins(document).length ? twins(page)[twins(document).indexOf(form)] : undefined;
  const changes = fresh === undefined ? [] : changesIn(form, fresh);
  if (fresh === undefined || changes.length === 0) return false;

  const words = document.documentElement.lang === "en" ? en : vi;
  const list = document.createElement("ul");
  for (const change of changes) {
    take(change, change.clashes);
    if (change.mine.type !== "radio" || initial(change.theirs) === "true") list.append(lineFor(change, words));
  }
  if (form.hasAttribute("data-edits")) renewVersions(form, fresh);
  showNote(form, words["unsent.changed"], list);
  return true;
}
