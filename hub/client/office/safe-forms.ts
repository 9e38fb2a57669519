/** Protects every form of the office. `office/kit/forms/safety.py` is the server's half. */

import { type Field, watchLimits } from "../forms/limits.ts";
import { answersPost, comparedFields, mergeSaved } from "../forms/merging.ts";
import { askHub, guardSending, hasTypedText, type Obstacle, showNote, textFields } from "../forms/sending.ts";

const opened = Number(document.currentScript?.dataset.opened);
const sent = new WeakSet<HTMLFormElement>(); // a fresh copy of these shows the user's own changes
const newId = () => crypto.getRandomValues(new Uint32Array(4)).join("-");
let id = newId();

/** A lower bound of the request's size in bytes. */
function sizeOf(form: HTMLFormElement): number {
  let size = 0;
  new FormData(form).forEach((value, name) => {
    if (form.enctype === "multipart/form-data") size += new Blob([value]).size;
    else if (typeof value === "string") size += new URLSearchParams({ [name]: value }).toString().length;
  });
  return size;
}

async function check(form: HTMLFormElement, action: string): Promise<Obstacle> {
  const answer = await askHub(form, action);
  if (answer === undefined) return "offline";
  const refusal = answer.headers.get("x-form-refusal");
  if (refusal !== null) {
    showNote(form, decodeURIComponent(refusal));
    return "explained";
  }
  if (answer.type === "opaqueredirect" || answer.status === 403) return "refused";
  if (sizeOf(form) > Number(answer.headers.get("x-form-bytes") ?? Infinity)) return "too_large";
  return !sent.has(form) && (await mergeSaved(form)) ? "explained" : undefined;
}

/** Adds `_sending` for this submission only. */
function describe(form: HTMLFormElement): void {
  const isTyped = (field: Field) =>
    (answersPost() || field.value !== field.defaultValue) && field.autocomplete !== "one-time-code";
  const typed = textFields(form)
    .filter((field) => isTyped(field))
    .map((field) => field.name);
  const input = Object.assign(document.createElement("input"), { type: "hidden", name: "_sending" });
  input.value = JSON.stringify({ id, opened, typed, page: location.pathname + location.search });
  form.append(input);
  sent.add(form);
  setTimeout(() => {
    input.remove();
  });
}

watchLimits();
guardSending(
  check,
  describe,
  (form) => hasTypedText(form) || comparedFields(form).length > 0 || (answersPost() && textFields(form).length > 0),
);
// A press after coming back to the page is a new request.
addEventListener("pagehide", () => {
  id = newId();
});
