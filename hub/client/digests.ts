/** The digest by which a returning screen names a part that it holds. `hub/digests.py` computes the same. */

import { sha256 } from "@noble/hashes/sha2.js";
import { type Json, isObject } from "./merge.ts";

const DIGEST_BYTES = 9;

export function digest(name: string, part: Json): string {
  const bytes = sha256(new TextEncoder().encode(canonical({ [name]: part }))).subarray(0, DIGEST_BYTES);
  return btoa(String.fromCodePoint(...bytes))
    .replaceAll("+", "-")
    .replaceAll("/", "_");
}

/** Returns JSON with sorted fields, because patches leave them in any order. */
function canonical(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(canonical).join(",")}]`;
  if (!isObject(value)) return JSON.stringify(value);
  const fields = Object.keys(value)
    .sort()
    .map((key) => `${JSON.stringify(key)}:${canonical(value[key])}`);
  return `{${fields.join(",")}}`;
}
