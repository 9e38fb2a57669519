/**
 * What is typed and not yet on the hub, for the office's pages that work offline. Each person sees only their own.
 * IndexedDB, because browsers may hold back localStorage for a minute, and a battery can end sooner.
 */

import { owner } from "./tag.ts";

/** A record names its `meeting` or visit. A line has a `key`, and a draft has none. */
export interface Stored {
  readonly slot: string;
  /** Missing in records of earlier releases, which go to whoever opens their page. */
  readonly owner?: string;
  readonly meeting?: string;
  readonly page?: string;
  readonly key?: string;
  readonly revision?: number;
  /** The counter's unused codes. */
  readonly slips?: readonly unknown[];
}

const STORE = "lines";
const OPENING_MS = 5000;
const prefix = `${owner}:`;
let opened: Promise<IDBDatabase> | undefined;

function database(): Promise<IDBDatabase> {
  opened ??= new Promise((resolve, reject) => {
    const request = indexedDB.open("nghitruong.typing", 1);
    const fail = (): void => {
      reject(new Error("storage does not answer"));
    };
    request.addEventListener("upgradeneeded", () => request.result.createObjectStore(STORE, { keyPath: "slot" }));
    request.addEventListener("success", () => {
      resolve(request.result);
    });
    request.addEventListener("error", fail);
    setTimeout(fail, OPENING_MS);
  });
  return opened;
}

/** Resolves to what `work` returns, once the transaction is over. */
async function within<T>(
  mode: IDBTransactionMode,
  durability: IDBTransactionDurability,
  work: (store: IDBObjectStore) => T,
): Promise<T> {
  const transaction = (await database()).transaction(STORE, mode, { durability });
  const result = work(transaction.objectStore(STORE));
  return new Promise((resolve, reject) => {
    transaction.addEventListener("complete", () => {
      resolve(result);
    });
    transaction.addEventListener("abort", () => {
      reject(transaction.error ?? new Error("storage gave up"));
    });
  });
}

/** The owner's records, and those without an owner. */
export async function everything(): Promise<Stored[]> {
  const { result } = await within("readonly", "relaxed", (store): IDBRequest<Stored[]> => store.getAll());
  return result
    .filter((record) => (record.owner ?? owner) === owner)
    .map((record) => Object.assign(record, { slot: record.slot.replace(prefix, "") }));
}

/** Writes records and removes those that are null, all or none. A finished line waits for the disk. */
export function write(slots: Record<string, Omit<Stored, "slot"> | null | undefined>): Promise<void> {
  const durability = Object.values(slots).some((record) => record?.key !== undefined) ? "strict" : "relaxed";
  return within("readwrite", durability, (store) => {
    for (const [slot, record] of Object.entries(slots)) {
      store.delete(slot); // where an earlier release had it
      if (record) store.put({ ...record, owner, slot: prefix + slot });
      else store.delete(prefix + slot);
    }
    store.transaction.commit();
  });
}

/** Removes a line that the hub has, unless it was corrected meanwhile. */
export function forget(slot: string, revision: number): Promise<void> {
  return within("readwrite", "strict", (store) => {
    store.delete(slot); // where an earlier release had it
    const asked: IDBRequest<Stored | undefined> = store.get(prefix + slot);
    asked.addEventListener("success", () => {
      if (asked.result?.revision === revision) store.delete(prefix + slot);
    });
  });
}
