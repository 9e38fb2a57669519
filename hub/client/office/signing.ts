/** Signs through a program on this PC: our token agent or the Cipher Committee's plug-in. It never sees the PIN. */

import { getCertificate, PluginError, signDigest, signFile, textAt } from "./signing-plugin.ts";

const SECONDS = { certificate: 60, sign: 300, hub: 200 }; // a browser may ask for permission, and a person types the PIN
const RETRY_SECONDS = [1, 3, 10, 20];
const LIST = "/office/signing";
const REPORT = `${LIST}/plugin`;

const form = document.querySelector<HTMLFormElement>("form#act");
const agentLine = document.querySelector<HTMLElement>("[data-agent]");
const pluginHelp = document.querySelector<HTMLElement>("#plugin-help");
const pluginUrl = data(pluginHelp, "plugin");
const working = document.querySelector("#act .say")?.textContent ?? "";
let running = false;
let way = "";

/** Signs one paper, and returns the page to open afterwards. */
type Signer = (paper: string) => Promise<string>;

/** A failure that has words for the signer. */
class Refusal extends Error {
  readonly onePaper: boolean;

  constructor(message: string, onePaper = false) {
    super(message);
    this.onePaper = onePaper;
  }
}

function data(element: HTMLElement | null, name: string): string {
  return element?.dataset[name] ?? "";
}

function write(selector: string, text: string): void {
  document.querySelector(selector)?.replaceChildren(text);
}

function show(selector: string, shown: boolean): void {
  document.querySelector(selector)?.toggleAttribute("hidden", !shown);
}

function fieldValue(selector: string): string {
  return form?.querySelector<HTMLInputElement>(selector)?.value ?? "";
}

function titleOf(box: HTMLInputElement): string {
  return box.closest("label")?.textContent ?? "";
}

async function prompting<T>(words: string, work: Promise<T>): Promise<T> {
  write("#act .say", words);
  try {
    return await work;
  } finally {
    write("#act .say", working);
  }
}

async function askHub(path: string, fields: Record<string, string>): Promise<unknown> {
  const body = new URLSearchParams({ token: fieldValue("[name=token]"), way, ...fields });
  for (const input of document.querySelectorAll<HTMLInputElement>("#act [name^=last-]"))
    body.set(input.name, input.value);
  const response = await fetch(path, { method: "POST", body, signal: AbortSignal.timeout(SECONDS.hub * 1000) });
  const answer: unknown = await response.json();
  if (textAt(answer, "refused") !== "")
    throw new Refusal(textAt(answer, "refused"), textAt(answer, "scope") === "paper");
  if (!response.ok) throw new Error(response.statusText);
  return answer;
}

/** Outlasts a restart of the hub. The request must be safe to repeat. */
async function askHubUntilAnswered(path: string, fields: Record<string, string>, attempt = 0): Promise<unknown> {
  try {
    return await askHub(path, fields);
  } catch (error) {
    const seconds = RETRY_SECONDS[attempt];
    if (error instanceof Refusal || seconds === undefined) throw error;
    await new Promise((resolve) => {
      setTimeout(resolve, seconds * 1000);
    });
    return await askHubUntilAnswered(path, fields, attempt + 1);
  }
}

async function askAgent(path: "certificate" | "sign", fields = {}): Promise<unknown> {
  const options = { method: "POST", body: JSON.stringify(fields), signal: AbortSignal.timeout(SECONDS[path] * 1000) };
  const response = await fetch(`${data(agentLine, "agent")}/${path}`, options).catch(() => null);
  const answer: unknown = await response?.json();
  if (response?.ok === true) return answer;
  throw new Refusal(agentLine?.dataset[textAt(answer, "reason").replace("signing.", "")] ?? data(agentLine, "away"));
}

async function findToken(): Promise<string> {
  try {
    const found = await askAgent("certificate");
    write(
      "[data-agent]",
      data(agentLine, "found").replaceAll(/\{(name|until)\}/gu, (_, part: string) => textAt(found, part)),
    );
    return textAt(found, "chain");
  } catch (error) {
    write("[data-agent]", error instanceof Refusal ? error.message : data(agentLine, "away"));
    throw error;
  }
}

function digestSigner(chain: string, sign: (digest: string) => Promise<string>): Signer {
  return async (paper) => {
    let step = await askHub(location.href, { chain, paper });
    while (textAt(step, "done") === "") {
      step = await askHub(textAt(step, "to"), { signature: await sign(textAt(step, "digest")) });
    }
    return textAt(step, "done");
  };
}

async function tokenSigner(boxes: HTMLInputElement[]): Promise<Signer> {
  const titles = boxes.map((box) => titleOf(box));
  const count = boxes.length * Number(data(form, "each"));
  let grant = "";
  return digestSigner(await findToken(), async (digest) => {
    const signed = await prompting(
      grant === "" ? data(form, "pin") : working,
      askAgent("sign", { digest, titles, count, grant }),
    );
    grant = textAt(signed, "grant");
    return textAt(signed, "signature");
  });
}

async function pluginSigner(): Promise<Signer> {
  if (way === "plugin_file") return signWholeFile;
  const prompt = data(pluginHelp, "now");
  const certificate = await prompting(prompt, getCertificate(pluginUrl));
  return digestSigner(certificate, async (digest) => await prompting(prompt, signDigest(pluginUrl, digest)));
}

/** Only the hub knows whether the paper is signed, so it is asked even if the plug-in fails. */
async function signWholeFile(paper: string): Promise<string> {
  const transfer = await askHub(location.href, { paper });
  let failure: unknown = new PluginError("no_upload");
  const written = await prompting(data(pluginHelp, "now"), signFile(pluginUrl, transfer)).catch((error: unknown) => {
    failure = error;
    return {};
  });
  if (textAt(await askHubUntilAnswered(textAt(transfer, "to"), written), "state") !== "signed") throw failure;
  return textAt(transfer, "afterwards");
}

/** A paper that is done leaves the form, so that a second try takes only the others. */
async function signAll(boxes: HTMLInputElement[], problems: string[]): Promise<void> {
  const sign = await (way === "token" ? tokenSigner(boxes) : pluginSigner());
  let afterwards = LIST;
  for (const [index, box] of boxes.entries()) {
    form?.querySelector("progress")?.setAttribute("value", String(index / boxes.length));
    try {
      afterwards = await sign(box.value);
      box.closest("li")?.remove();
    } catch (error) {
      if (!(error instanceof Refusal && error.onePaper)) throw error;
      problems.push(`${titleOf(box)}: ${error.message}`);
    }
  }
  if (problems.length === 0) location.assign(boxes.length === 1 ? afterwards : LIST);
}

async function testPlugin(): Promise<void> {
  write("#plugin-found", "");
  write("#plugin-found", textAt(await askHub(REPORT, { chain: await getCertificate(pluginUrl) }), "found"));
}

/** The hub records a failure of the plug-in, and answers with the words for it. */
async function explain(error: unknown): Promise<string> {
  if (!(error instanceof PluginError)) return error instanceof Refusal ? error.message : data(form, "failed");
  show("#plugin-help", error.kind === "away");
  return await askHub(REPORT, { failure: error.kind, answer: error.message }).then(explain, explain);
}

async function run(boxes: HTMLInputElement[]): Promise<void> {
  const problems: string[] = [];
  running = true;
  show("#token-told", false);
  show("#plugin-help", false);
  show("#act [data-busy]", true);
  try {
    await (way === "" ? testPlugin() : signAll(boxes, problems));
  } catch (error) {
    problems.push(await explain(error));
  }
  if (way !== "" && problems.length === 0) return; // the next page is loading
  running = false;
  write("#token-told span", problems.join("\n"));
  show("#token-told", problems.length > 0);
  show("#act [data-busy]", false);
  document.querySelector("#token-told")?.scrollIntoView({ block: "center" });
}

function submit(event: Event): void {
  if (form === null || event.target !== form) return;
  const boxes = Array.from(form.querySelectorAll<HTMLInputElement>("[name=paper]:checked"));
  const chosen = fieldValue("[name=way]:checked"); // the page that tests the plug-in has none
  const onThisPc = chosen === "" || (["token", "plugin", "plugin_file"].includes(chosen) && boxes.length > 0);
  if (!onThisPc && !running) return;
  event.preventDefault();
  event.stopPropagation(); // the form is not sent, so what office.js does for a sent one must not happen
  if (running) return;
  way = chosen;
  void run(boxes);
}

document.addEventListener("submit", submit, true);
if (agentLine !== null) findToken().catch(() => null);
