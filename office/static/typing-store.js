// What is typed and not yet on the hub. Each record names its `meeting` or visit; a line has a `key`, a draft has none.
// IndexedDB, because browsers may hold back localStorage for a minute, and a battery can end sooner.

const STORE = "lines";
const OPENING_MS = 5000;
let opened;

function database() {
  opened ??= new Promise((resolve, reject) => {
    const request = indexedDB.open("nghitruong.typing", 1);
    request.onupgradeneeded = () => request.result.createObjectStore(STORE, { keyPath: "slot" });
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
    setTimeout(() => reject(new Error("storage does not answer")), OPENING_MS);
  });
  return opened;
}

/** Resolves to what `work` returns, once the transaction is over. */
async function within(mode, durability, work) {
  const transaction = (await database()).transaction(STORE, mode, { durability });
  const result = work(transaction.objectStore(STORE));
  return new Promise((resolve, reject) => {
    transaction.oncomplete = () => resolve(result);
    transaction.onabort = () => reject(transaction.error);
  });
}

export async function everything() {
  return (await within("readonly", "relaxed", (store) => store.getAll())).result;
}

/** Writes records and removes those that are null, all or none. A finished line waits for the disk. */
export function write(slots) {
  const durability = Object.values(slots).some((record) => record?.key) ? "strict" : "relaxed";
  return within("readwrite", durability, (store) => {
    for (const [slot, record] of Object.entries(slots)) {
      if (record) store.put({ ...record, slot });
      else store.delete(slot);
    }
    store.transaction.commit();
  });
}

/** Removes a line that the hub has, unless it was corrected meanwhile. */
export function forget(slot, revision) {
  return within("readwrite", "strict", (store) => {
    const asked = store.get(slot);
    asked.onsuccess = () => asked.result?.revision === revision && store.delete(slot);
  });
}
