/** The codes that people compare: trackers, the committee's fingerprint, the box code. No arithmetic, so any screen may load it. */

const ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
const LETTERS = 20;

/** The first 100 bits of a digest. */
export function codeOf(digest: Uint8Array): string {
  const bits = digest.reduce((sum, byte) => (sum << 8n) | BigInt(byte), 0n);
  return Array.from({ length: LETTERS }, (_, place) => ALPHABET[Number((bits >> BigInt(251 - 5 * place)) & 31n)]).join("");
}

/** A code as it is shown and read aloud. */
export function grouped(code: string): string {
  return code.replace(/(.{4})(?=.)/gu, "$1 ");
}

/** Where a phone verifies a vote. What follows # never reaches the hub, so it does not learn whose tracker it is. */
export function verifyPath(session: string, election: string, tracker?: string): string {
  return `/verify#${[session, election, ...(tracker === undefined ? [] : [tracker])].join(".")}`;
}
