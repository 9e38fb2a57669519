/** The editor's page: its elements, and the requests that it makes. */

export interface Reply {
  result: string | null;
  message: string;
}

const TIMEOUT_MS = 120_000;

export function find<Found extends Element>(
  selector: string,
  type: new () => Found,
  root: ParentNode = document,
): Found {
  const element = root.querySelector(selector);
  if (!(element instanceof type)) throw new Error(`The page has no ${selector}`);
  return element;
}

export const editor = find("#editor", HTMLElement);
const TOKEN = "#form [name=token]";

export function words(name: string): string {
  return editor.dataset[name] ?? "";
}

async function send(path: string, name: string, value: string | File, signal: AbortSignal): Promise<Reply | null> {
  const body = new FormData();
  body.set("token", find(TOKEN, HTMLInputElement).value);
  body.set(name, value);
  const response = await fetch(path, { method: "POST", body, signal });
  if (response.headers.get("content-type") !== "application/json") return null;
  const reply: unknown = await response.json();
  if (typeof reply !== "object" || reply === null || !("result" in reply) || !("message" in reply)) return null;
  return { result: typeof reply.result === "string" ? reply.result : null, message: String(reply.message) };
}

/** The page's owner needs a new token after signing in again in another tab. */
async function renewToken(signal: AbortSignal): Promise<void> {
  const response = await fetch(location.href, { signal });
  const page = new DOMParser().parseFromString(await response.text(), "text/html");
  find(TOKEN, HTMLInputElement).value = find(TOKEN, HTMLInputElement, page).value;
}

export async function post(path: string, name: string, value: string | File): Promise<Reply> {
  const failed = { result: null, message: words("notSent") };
  const limit = new AbortController();
  const timer = setTimeout(() => {
    limit.abort();
  }, TIMEOUT_MS);
  try {
    const reply = await send(path, name, value, limit.signal);
    if (reply !== null) return reply;
    await renewToken(limit.signal);
    return (await send(path, name, value, limit.signal)) ?? failed;
  } catch {
    return failed;
  } finally {
    clearTimeout(timer);
  }
}
