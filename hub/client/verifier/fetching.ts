/** Asks the hub for a vote's public record. */

import { fetchPatiently } from "../patience.ts";
import type { Address } from "./address.ts";

export type Unanswered = "no_network" | "no_record" | "busy";

/** With the stage of the record that one has, the answer is null until there is more. */
export async function fetchRecord({ session, election }: Address, have?: string): Promise<Blob | Unanswered | null> {
  try {
    const answer = await fetchPatiently(`/box/${session}/record/${election}${have ? `?have=${have}` : ""}`);
    const { status, headers } = answer;
    if (status === 204) return null;
    if (status !== 200) return status === 404 ? "no_record" : "busy";
    if (!headers.get("content-type")?.includes("json")) return "no_network"; // the page of another Wi-Fi
    return await answer.blob();
  } catch {
    return "no_network";
  }
}
