/** Shows and enforces a field's `data-chars`. Unlike `maxlength`, it never cuts the text. */

import en from "../../catalogue/en/limits.json" with { type: "json" };
import vi from "../../catalogue/vi/limits.json" with { type: "json" };

export type Field = HTMLInputElement | HTMLTextAreaElement;

const NEARLY_FULL = 0.8;
const SHORTEST_COUNTED = 100; // a date or a code is meant to fill its field
const notes = new Map<Field, HTMLElement>();

export function isField(target: unknown): target is Field {
  return target instanceof HTMLInputElement || target instanceof HTMLTextAreaElement;
}

/** Counts as the server does: an accented letter is one character, however it was typed. */
export function lengthOf(text: string): number {
  return Array.from(text.normalize().trim()).length;
}

/** Updates the note below a field, and returns whether its text is too long. */
function check(field: Field): boolean {
  const limit = Number(field.dataset.chars);
  const count = lengthOf(field.value);
  const over = count > limit;
  const shown = field.isConnected && (over || (limit >= SHORTEST_COUNTED && count >= limit * NEARLY_FULL));
  const note = notes.get(field) ?? document.createElement("small");
  if (over) {
    field.setAttribute("aria-invalid", "true");
    note.setAttribute("role", "alert");
  } else if (note.hasAttribute("role")) {
    field.removeAttribute("aria-invalid");
    note.removeAttribute("role");
  }
  if (!shown) {
    note.remove();
    notes.delete(field);
    return false;
  }
  const words = document.documentElement.lang === "en" ? en : vi;
  const values: Record<string, number> = { count, limit, over: count - limit };
  const text = words[over ? "limits.over" : "limits.count"].replace(/\{(\w+)\}/gu, (_, name: string) =>
    String(values[name]),
  );
  if (note.textContent !== text) note.textContent = text;
  // Office, portal and screens share no style sheet but the colours.
  note.style.cssText = `display:block;margin-top:.5rem;${over ? "color:var(--red);font-weight:700" : ""}`;
  if (!notes.has(field)) field.after(note);
  notes.set(field, note);
  return over;
}

export function watchLimits(): void {
  // A script may empty or remove a field without any event.
  const redraws = new MutationObserver(() => {
    for (const field of notes.keys()) check(field);
    if (notes.size === 0) redraws.disconnect();
  });
  const isTooLong = (target: unknown): target is Field => {
    const over = isField(target) && "chars" in target.dataset && check(target);
    if (notes.size > 0) redraws.observe(document.body, { childList: true, subtree: true });
    return over;
  };
  addEventListener(
    "input",
    ({ target }) => {
      isTooLong(target);
    },
    true,
  );
  addEventListener(
    "submit",
    (event) => {
      if (!(event.target instanceof HTMLFormElement) || event.submitter?.hasAttribute("formnovalidate") === true)
        return;
      // Like `maxlength`, it does not object to a value that the server itself put there.
      const field = Array.from(event.target.elements).find(
        (one): one is Field =>
          isField(one) && one.value !== one.defaultValue && one.offsetParent !== null && isTooLong(one),
      );
      if (field === undefined) return;
      event.preventDefault();
      event.stopImmediatePropagation();
      field.focus();
      notes.get(field)?.scrollIntoView({ block: "center" });
    },
    true,
  );
}
