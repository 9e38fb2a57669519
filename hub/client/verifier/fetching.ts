/** Asks the hub for a vote's public record. */

import type { Address } from "./address.ts";

export type Unanswered = "no_network" | "no_record" | "busy";

/** Of silence, not in all: a large record takes long when the whole hall fetches it at once. */
const SILENCE_MS = 20_000;

/** With the stage of the record that one has, the answer is null until there is more. */
export async function fetchRecord({ session, election }: Address, have?: string): Promise<Blob | Unanswered | null> {
  const request = new AbortController();
  const wait = () => setTimeout(() => request.abort(), SILENCE_MS);
  let timer = wait();
  try {
    const { status, body, headers } = await fetch(`/box/${session}/record/${election}${have ? `?have=${have}` : ""}`, { signal: request.signal });
    if (status === 204) return null;
    if (status !== 200 || !body) return status === 404 ? "no_record" : "busy";
    if (!headers.get("content-type")?.includes("json")) return "no_network"; // the page of another Wi-Fi
    const [reader, parts] = [body.getReader(), [] as BlobPart[]];
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      parts.push(part.value);
      clearTimeout(timer);
      timer = wait();
    }
    return new Blob(parts, { type: "application/json" });
  } catch {
    return "no_network";
  } finally {
    clearTimeout(timer);
  }
}
