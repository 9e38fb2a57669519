// Improves the forms of kit/form.html, which also work without it: a proof of work for the wider limits,
// smaller photos, and progress while sending.
import { probe } from "../../../hub/client/forms/sending.ts";
import { device, prove } from "../../kit/static/pow.js";
import { offerPrinting, switchTextSizeInPlace } from "./page.ts";
import { shrink } from "./photos.ts";
import { upload } from "./upload.ts";

const PROVING_MS = 10_000; // after that, the form goes without a proof
const YEAR_SECONDS = 365 * 24 * 3600;
const settings = document.currentScript?.dataset ?? {};

function setField(form: HTMLFormElement, name: string, value: string): void {
  const field = form.querySelector<HTMLInputElement>(`input[name="${name}"]`) ?? document.createElement("input");
  form.append(Object.assign(field, { type: "hidden", name, value }));
}

/** Show a line at the form's end, in place of the last one. */
function say(form: HTMLFormElement, role: "status" | "alert", words = ""): HTMLElement {
  form.querySelector("[data-said]")?.remove();
  const line = document.createElement("p");
  line.dataset.said = "";
  line.className = role === "alert" ? "told" : "sending";
  line.setAttribute("role", role);
  line.textContent = words;
  form.append(line);
  line.scrollIntoView({ block: "nearest" });
  return line;
}

/** Replace the browser's file control with a key in the page's language, and name what is chosen. */
function labelChooser(form: HTMLFormElement): void {
  const input = form.querySelector<HTMLInputElement>("input[type=file]");
  const chooser = form.querySelector<HTMLElement>(".chooser");
  const chosen = form.querySelector("[data-chosen]");
  if (input === null || chooser === null || chosen === null) return;
  const showNames = (): void => {
    chosen.textContent = Array.from(input.files ?? [], (file) => file.name).join(", ");
  };
  input.className = "vh";
  chooser.hidden = false;
  input.addEventListener("change", showNames);
  addEventListener("pageshow", showNames);
}

async function addProof(form: HTMLFormElement, key: string): Promise<void> {
  setField(form, "proof", await prove(key, Number(settings.work)));
  setField(form, "device", device() ?? "");
}

/** Send the form and show the page that answers. After a refusal the form stays, with its files. */
async function sendWithFiles(
  form: HTMLFormElement,
  chooser: HTMLInputElement,
  progress: HTMLProgressElement,
): Promise<void> {
  const body = new FormData(form);
  body.delete(chooser.name);
  let bytes = 0;
  for (const file of chooser.files ?? []) {
    // oxlint-disable-next-line no-await-in-loop -- an old phone has memory for one photo at a time
    const small = await shrink(file);
    body.append(chooser.name, small, file.name);
    bytes += small.size;
  }
  if (bytes > Number(chooser.dataset.megabytes) * 2 ** 20) {
    say(form, "alert", chooser.dataset.tooLarge);
    return;
  }
  const answer = await upload(form.getAttribute("action") ?? "", body, progress);
  const page = parse(answer?.responseText ?? "");
  if (answer?.status !== 200) {
    say(form, "alert", page.querySelector("[role=alert]")?.textContent ?? settings.failed);
    return;
  }
  showPage(page);
  history.replaceState(answer.responseText, ""); // a reload would bring the empty form, and lose the code
}

function parse(html: string): Document {
  return new DOMParser().parseFromString(html, "text/html");
}

function showPage(page: Document): void {
  const sheets = [...page.querySelectorAll<HTMLLinkElement>("link[rel=stylesheet]")];
  document.head.append(...sheets);
  document.title = page.title;
  document.body.replaceWith(page.body);
  offerPrinting();
  const heading = document.querySelector("h1");
  heading?.setAttribute("tabindex", "-1");
  heading?.focus();
  scrollTo(0, 0);
}

/** Let /sent find the form by its key if the page is left before the receipt comes. A confidential form leaves no trace. */
function rememberPending(form: HTMLFormElement, key: string): void {
  if (form.querySelector("[data-listed]") === null) return;
  const secure = location.protocol === "https:" ? "; secure" : "";
  document.cookie = `nt-sent-k${key}=1; path=/sent; max-age=${YEAR_SECONDS}; samesite=lax${secure}`;
}

function improve(form: HTMLFormElement, key: string): void {
  let proving: Promise<void> | undefined;
  let busy = false;
  const startProof = () => (proving ??= addProof(form, key));

  async function send(button: HTMLElement | null): Promise<void> {
    const line = say(form, "status", settings.sending);
    const progress = document.createElement("progress");
    progress.setAttribute("aria-label", line.textContent);
    line.append(progress);
    const late = new Promise((resolve) => {
      setTimeout(resolve, PROVING_MS);
    });
    await Promise.race([startProof(), late]);
    if (button instanceof HTMLButtonElement && button.name !== "") setField(form, button.name, button.value);
    rememberPending(form, key);
    const chooser = form.querySelector<HTMLInputElement>("input[type=file]");
    if (chooser !== null && chooser.value !== "") await sendWithFiles(form, chooser, progress);
    else if ((await probe("/robots.txt")) === undefined) say(form, "alert", settings.failed);
    else HTMLFormElement.prototype.submit.call(form);
  }

  labelChooser(form);
  form.addEventListener("input", () => void startProof());
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    if (busy) return;
    busy = true;
    void send(event.submitter).finally(() => {
      busy = false;
    });
  });
  // The back key may restore the page as it was while sending.
  addEventListener("pageshow", () => form.querySelector(".sending")?.remove());
}

for (const guard of document.querySelectorAll<HTMLInputElement>("input[data-guard]")) {
  if (guard.form !== null) improve(guard.form, guard.value);
}

if (typeof history.state === "string") showPage(parse(history.state));
else offerPrinting();
switchTextSizeInPlace(settings.large, settings.normal);
