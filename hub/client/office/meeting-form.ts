/** The form of a meeting: shows dates and clashes while it is filled in, and uploads its files once it is stored. */

import { askHub } from "../forms/sending.ts";
import { find } from "./find.ts";

const TIMEOUT_MS = 60_000;

const form = find("#form", HTMLFormElement);
const fields = find("#meeting-fields", HTMLElement);
const preview = find("#meeting-preview", HTMLElement);
const chooser = find("#meeting-files", HTMLElement);
const fileInput = find("[type=file]", HTMLInputElement, chooser);
const chooseButton = find("#choose-files", HTMLElement);
const files = new Set<File>();
let latest = 0;
let sending = false;

async function post(name: string, value: string): Promise<Response> {
  const body = new URLSearchParams();
  new FormData(form).forEach((entry, key) => {
    if (typeof entry === "string") body.append(key, entry);
  });
  if (name !== "") body.set(name, value);
  return await fetch(form.action, { method: "POST", body, signal: AbortSignal.timeout(TIMEOUT_MS) });
}

function redraw(html: string, ...parts: HTMLElement[]): void {
  const page = new DOMParser().parseFromString(html, "text/html");
  for (const part of parts) {
    const fresh = find(`#${part.id}`, HTMLElement, page);
    if (!fresh.isEqualNode(part)) part.replaceChildren(...Array.from(fresh.childNodes));
  }
  suggestRooms();
}

function suggestRooms(): void {
  find("#field-venue", HTMLElement).setAttribute("list", "rooms");
}

async function check(): Promise<void> {
  latest += 1;
  const own = latest;
  const response = await post("check", "1");
  const html = await response.text();
  if (own === latest) redraw(html, preview);
}

/** Sends the form without leaving the page, which would lose the chosen files. */
async function submit(button: HTMLElement | null): Promise<void> {
  latest += 1;
  await askHub(form, form.action);
  const response = await post(button?.getAttribute("name") ?? "", button?.getAttribute("value") ?? "");
  const number = /\/office\/meetings\/(\d+)\?saved$/u.exec(response.url)?.[1];
  if (number !== undefined) {
    upload(number, response.url);
    return;
  }
  redraw(await response.text(), fields, preview);
  (fields.querySelector<HTMLElement>("[aria-invalid]") ?? preview).focus();
  sending = false;
}

/** Goes on to the meeting when no file is left. A refused file stays in sight with its reason. */
function upload(number: string, next: string): void {
  const widget = find(".upload", HTMLElement);
  const rows = find("[data-rows]", HTMLElement, widget);
  const leave = (): void => {
    if (rows.childElementCount === 0) location.assign(next);
  };
  widget.dataset["action"] = `/office/sessions/${number}/documents/intake/uploads`;
  widget.dataset["token"] = find("[name=token]", HTMLInputElement, form).value; // it may have been renewed
  for (const file of files) {
    widget.dispatchEvent(
      new CustomEvent("send", { detail: { file, fields: { declared: "yes", send: "yes", path: file.name } } }),
    );
  }
  fields.hidden = true;
  chooser.hidden = true;
  find("#stored a", HTMLAnchorElement).href = next;
  find("#stored", HTMLElement).hidden = false;
  widget.scrollIntoView({ block: "nearest" });
  new MutationObserver(leave).observe(rows, { childList: true });
  leave();
}

function askDeclaration(): void {
  find("#declaration", HTMLElement).hidden = files.size === 0;
  find("#declared", HTMLInputElement).required = files.size > 0;
}

function addFile(file: File): void {
  const row = document.createElement("li");
  const remove = document.createElement("button");
  remove.type = "button";
  remove.className = "key plain";
  remove.textContent = chooser.dataset["remove"] ?? "";
  remove.setAttribute("aria-label", `${remove.textContent} ${file.name}`);
  remove.addEventListener("click", () => {
    files.delete(file);
    row.remove();
    askDeclaration();
    chooseButton.focus();
  });
  row.className = "between long";
  row.append(file.name, remove);
  find("ul", HTMLElement, chooser).append(row);
  files.add(file);
  find("#declared", HTMLInputElement).checked = false;
  askDeclaration();
}

function plain(text: string | null): string {
  return (text ?? "").toLowerCase().normalize("NFD").replaceAll(/\p{M}/gu, "").replaceAll("đ", "d");
}

fields.addEventListener("input", ({ target }) => {
  if (!(target instanceof HTMLInputElement) || target.type !== "search") return;
  for (const label of Array.from(target.parentElement?.querySelectorAll("label") ?? [])) {
    label.hidden = !plain(label.textContent).includes(plain(target.value));
  }
});
// Sending invites people, so Enter in a field must not do it.
fields.addEventListener("keydown", (event) => {
  if (event.key === "Enter" && event.target instanceof HTMLInputElement) event.preventDefault();
});
fields.addEventListener("input", ({ target }) => {
  if (!(target instanceof Element)) return;
  target.removeAttribute("aria-invalid");
  target.closest(".field")?.querySelector(".verdict")?.replaceChildren();
  if (fields.querySelector(".wrong") === null) fields.querySelector(".told")?.remove();
});
fields.addEventListener("change", () => {
  // Sending checks again, and reports a failure.
  if (!sending) check().catch(() => null);
});
form.addEventListener("submit", (event) => {
  event.preventDefault();
  if (sending) return;
  sending = true;
  const failure = find("#not-sent", HTMLElement);
  failure.hidden = true;
  submit(event.submitter).catch(() => {
    sending = false;
    failure.hidden = false;
    failure.scrollIntoView({ block: "center" });
  });
});
chooseButton.addEventListener("click", () => {
  fileInput.click();
});
fileInput.addEventListener("change", () => {
  for (const file of Array.from(fileInput.files ?? [])) addFile(file);
  fileInput.value = "";
});
for (const name of ["dragover", "dragleave", "drop"] as const) {
  document.addEventListener(name, (event) => {
    if (event.dataTransfer?.types.includes("Files") !== true) return;
    event.preventDefault();
    chooser.parentElement?.classList.toggle("drop-here", name === "dragover");
    if (name === "drop") for (const file of Array.from(event.dataTransfer.files)) addFile(file);
  });
}
suggestRooms();
