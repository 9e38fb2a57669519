/** Fetches the pages that the device lacks, a pack at a time, at the pace that the hub sets. */

import { signal } from "@preact/signals";
import { Gone, type ShelvedVersion, fetched } from "../../../../hub/client/documents/shelf.ts";
import type { Bytes } from "./key.ts";
import { isWhole, pagesKept } from "./plan.ts";
import type { Vault } from "./vault.ts";

/** A whole hall begins at the same moment: when a vote ends, or the hub is back. */
const SPREAD_MS = 2000;
const AGAIN_MS = 5000;
const FULL_AGAIN_MS = 300_000;
const RECHECK_MS = 30_000;
/** Of the browser's quota; the rest is left for notes. */
const MOST_USED = 0.9;

export const full = signal(false);
/** The hub's pause holds across votes and changes of the shelf (`performance.now`). */
let notBefore = 0;

export const hubPause = (): number => notBefore - performance.now();

class Full extends Error {}

/** Older browsers don't tell; there the write fails instead. */
async function checkRoom(): Promise<void> {
  const { usage = 0, quota = Infinity } = (await navigator.storage?.estimate?.()) ?? {};
  if (usage > quota * MOST_USED) throw new Full();
}

const bytesOf = async (body: Blob | Response): Promise<Bytes> => new Uint8Array(await body.arrayBuffer());

async function fetchPack(vault: Vault, version: ShelvedVersion, signal: AbortSignal): Promise<void> {
  await checkRoom();
  const [at, first] = [`/shelf/versions/${version.id}`, pagesKept(vault.names.peek(), version) + 1];
  const answer = await fetched(`${at}/packs/${first}?door=seat`, { signal });
  notBefore = performance.now() + Number(answer.headers.get("x-pause")) * 1000;
  const records: [string, Bytes][] = [];
  for (const [name, part] of await answer.formData()) records.push([`${version.id}/${name}`, await bytesOf(part as Blob)]);
  if (first === 1) records.push([`${version.id}/version`, await bytesOf(await fetched(`${at}?door=seat`, { signal }))]);
  // The pages are worth keeping without their marks.
  const changes = first === 1 && version.changes?.count && await fetched(`${at}/changes?door=seat`, { signal }).then(bytesOf, () => undefined);
  if (changes) records.push([`${version.id}/changes`, changes]);
  if (!signal.aborted) await vault.write(records);
}

const isFull = (error: unknown): boolean => error instanceof Full || (error instanceof DOMException && error.name === "QuotaExceededError");

/** Returns what stops it, in the middle of a pack too. */
export function fetchMissing(vault: Vault, wanted: readonly ShelvedVersion[]): () => void {
  // A version that fails goes to the end of the line, so that it holds up no other.
  let line = [...wanted];
  let request = new AbortController();
  let timer: ReturnType<typeof setTimeout>;
  let stopped = false;
  const inTurn = (ms: number): void => { if (!stopped) timer = setTimeout(step, Math.max(ms, hubPause())); };
  const failed = (version: ShelvedVersion, error: unknown): void => {
    if (stopped) return;
    full.value = isFull(error);
    if (!full.value) line = [...line.filter((one) => one !== version), version];
    inTurn(full.value ? FULL_AGAIN_MS : AGAIN_MS * (error instanceof Gone ? 3 : 1 + Math.random()));
  };
  const step = (): void => {
    const version = line.find((one) => !isWhole(vault.names.peek(), one));
    // A record may turn out to be damaged later.
    if (version === undefined) return inTurn(RECHECK_MS);
    request = new AbortController();
    fetchPack(vault, version, request.signal).then(() => { full.value = false; inTurn(0); }, (error) => failed(version, error));
  };
  inTurn(Math.random() * SPREAD_MS);
  return () => { stopped = true; clearTimeout(timer); request.abort(); };
}
