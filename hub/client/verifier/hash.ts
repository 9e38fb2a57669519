/** Stands in for `node:crypto` in the verifier's bundle: a browser's own hashes are missing without HTTPS. */

import { sha256, sha512 } from "@noble/hashes/sha2.js";

export const createHash = (name: "sha256" | "sha512") => ({ sha256, sha512 })[name].create();
