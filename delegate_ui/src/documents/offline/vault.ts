/** Sealed records by name, in IndexedDB. They are there only as long as their key is. */

import { signal } from "@preact/signals";
import { lasting } from "../../../../hub/client/storage.ts";
import { type Bytes, keyOf, lent, seal, textOf, unseal, utf8 } from "./key.ts";

/** The database, and the mark that there is one; hub/web/static/doors.js deletes both too. */
const DATABASE = "nghitruong.copies";
const STORE = "records";
/** A record that tells whether the others have this key. Another form of the records needs another name. */
const CHECK = "form-1";

function answer<T>(request: IDBRequest<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}

export class Vault {
  readonly secret: string;
  readonly names = signal<ReadonlySet<string>>(new Set());
  closed = false;
  private readonly database: IDBDatabase;
  private readonly key: CryptoKey;

  constructor(database: IDBDatabase, key: CryptoKey, secret: string) {
    this.database = database;
    this.key = key;
    this.secret = secret;
    // Another tab deletes the database, or the browser does.
    database.onversionchange = database.onclose = () => this.close();
  }

  /** Reads the names. What was sealed for somebody else goes. */
  async begin(): Promise<void> {
    this.names.value = new Set((await answer(this.store("readonly").getAllKeys())).map(String));
    if (await this.read(CHECK)) return;
    await this.drop(() => true);
    await this.write([[CHECK, utf8(CHECK)]]);
  }

  /** A record that is missing or damaged leaves `names`, so that it is fetched again. */
  async read(name: string): Promise<Bytes | undefined> {
    if (!this.names.peek().has(name)) return undefined;
    const sealed: Bytes | undefined = await answer(this.store("readonly").get(name));
    const plain = sealed && (await unseal(this.key, name, sealed));
    if (plain === undefined) await this.drop((one) => one === name);
    return plain;
  }

  async json<T>(name: string): Promise<T | undefined> {
    const plain = await this.read(name);
    return plain && JSON.parse(textOf(plain));
  }

  /** All or none. */
  async write(records: readonly (readonly [name: string, plain: Bytes])[]): Promise<void> {
    const sealed = await Promise.all(records.map(([name, plain]) => seal(this.key, name, plain)));
    const names = records.map(([name]) => name);
    await this.change((store) => names.forEach((name, index) => store.put(sealed[index], name)));
    if (names.some((name) => !this.names.peek().has(name))) this.names.value = new Set([...this.names.peek(), ...names]);
  }

  async drop(unwanted: (name: string) => boolean): Promise<void> {
    const gone = new Set([...this.names.peek()].filter(unwanted));
    if (gone.size === 0) return;
    await this.change((store) => gone.forEach((name) => store.delete(name)));
    this.names.value = new Set([...this.names.peek()].filter((name) => !gone.has(name)));
  }

  close(): void {
    this.closed = true;
    this.database.close();
    this.names.value = new Set();
  }

  private store(mode: IDBTransactionMode): IDBObjectStore {
    return this.database.transaction(STORE, mode).objectStore(STORE);
  }

  private change(act: (store: IDBObjectStore) => void): Promise<void> {
    return new Promise((resolve, reject) => {
      const store = this.store("readwrite");
      store.transaction.oncomplete = () => resolve();
      store.transaction.onabort = () => reject(store.transaction.error);
      act(store);
    });
  }
}

export const asJson = (value: unknown): Bytes => utf8(JSON.stringify(value));

/** Undefined without a key, and where the browser stores nothing. */
export const vault = signal<Vault | undefined>(undefined);
/** There is a key, and the browser refuses the database. */
export const refused = signal(false);

async function open(secret: string): Promise<Vault> {
  lasting.set(DATABASE, "kept");
  const request = indexedDB.open(DATABASE);
  request.onupgradeneeded = () => request.result.createObjectStore(STORE);
  const opened = new Vault(await answer(request), await keyOf(secret), secret);
  await opened.begin();
  return opened;
}

async function look(): Promise<Vault | undefined> {
  const [found, before] = [lent(), vault.peek()];
  if (before && !before.closed && before.secret === found?.secret) return before;
  before?.close();
  vault.value = undefined;
  if (found?.secret) vault.value = await open(found.secret);
  // Not waited for: a frozen tab may hold it up.
  else if (found === undefined && lasting.get(DATABASE) !== null) indexedDB.deleteDatabase(DATABASE).onsuccess = () => lent() || lasting.set(DATABASE, undefined);
  refused.value = false;
  return vault.peek();
}

let looking: Promise<Vault | undefined> = Promise.resolve(undefined);

/** Opens, locks or deletes the vault, as the cookie stands just now. Never rejects. */
export function followKey(): Promise<Vault | undefined> {
  looking = looking.then(look).catch(() => { refused.value = true; return undefined; });
  return looking;
}
