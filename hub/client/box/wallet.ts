/** What a delegate's tablet keeps of verifiable votes: unused credentials, and a receipt for each ballot. Never a choice. */

import type { EnrolCredential } from "../protocol.ts";
import type { Memory } from "../storage.ts";
import type { Election } from "./election.ts";
import { G, base64, hex, must, newSeed, nonces, times } from "./group.ts";
import type { Bits, Paper } from "./paper.ts";
import { Vault } from "./vault.ts";

interface Credential {
  readonly label: string;
  readonly key: string;
  readonly secret: string;
}

/** `ballot` is kept for sending it again, until the next one is handed out. */
export interface Receipt {
  readonly election: string;
  readonly vote: string;
  readonly tracker: string;
  readonly ballot?: string;
}

interface Kept {
  readonly credentials: readonly Credential[];
  readonly receipts: readonly Receipt[];
}

const MOST_CREDENTIALS = 20;
const MOST_RECEIPTS = 100;

export class Wallet {
  readonly #vault: Vault<Kept>;

  constructor(memory: Memory, session: string, person: string) {
    this.#vault = new Vault(memory, `wallet.${session}.${person}`);
  }

  get #kept(): Kept {
    return this.#vault.read() ?? { credentials: [], receipts: [] };
  }

  /** Whether the credential that the hub has (`own.credential`) is this tablet's. */
  holds(label: string | undefined): boolean {
    return this.#kept.credentials.some((one) => one.label === label);
  }

  /** Makes a credential. To try again, send the same command: each call pushes an old credential out. */
  enrol(): EnrolCredential {
    const secret = nonces(newSeed(), "c")();
    const [label, key] = [hex(newSeed()).slice(0, 16), times(secret, G).toHex()];
    const credentials = [...this.#kept.credentials, { label, key, secret: String(secret) }].slice(-MOST_CREDENTIALS);
    this.#vault.write({ ...this.#kept, credentials });
    return { do: "EnrolCredential", key, label };
  }

  /** The secret of this tablet's key on the roll; there is none once it has voted. */
  secretFor(election: Election): bigint | undefined {
    const found = this.#kept.credentials.find((one) => election.roll.includes(one.key));
    return found && BigInt(found.secret);
  }

  /** `election` is the digest in hexadecimal. */
  receipt(election: string): Receipt | undefined {
    return this.#kept.receipts.find((one) => one.election === election);
  }

  /** A tablet hands out one ballot a vote: a hub that feigns a failure gets the same one again, and cannot choose between two. */
  handOut(election: Election, paper: Paper, bits: Bits): Receipt {
    const before = this.receipt(hex(election.id));
    if (before) return before;
    must(this.secretFor(election) !== undefined, "not on the roll");
    const receipt = { election: hex(election.id), vote: election.vote, tracker: paper.tracker(bits), ballot: base64(paper.cast(bits)) };
    const { credentials, receipts } = this.#kept;
    this.#vault.write({
      credentials: credentials.filter((one) => !election.roll.includes(one.key)),
      receipts: [...receipts.map(({ ballot: _, ...rest }) => rest), receipt].slice(-MOST_RECEIPTS),
    });
    return receipt;
  }
}
