/** Notes on the device, sealed. The outbox stays outside the vault, since it must outlast a sign-out. */

import type { NoteStorage, Tray } from "../notes/storage.ts";
import { type Bytes, keyOf, seal, secretOf, textOf, unseal, utf8 } from "./key.ts";
import { type Vault, followKey } from "./vault.ts";

const SEALED = "sealed:";
const COPY = "notes/";

const packed = (bytes: Bytes): string => SEALED + btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
const unpacked = (text: string): Bytes => Uint8Array.from(atob(text.slice(SEALED.length)), (letter) => letter.charCodeAt(0));

export async function hasSealedOutbox(plain: NoteStorage, person: string): Promise<boolean> {
  const entries = await plain.load(person, "outbox").catch(() => new Map<string, string>());
  return [...entries.values()].some((value) => value.startsWith(SEALED));
}

async function vaultOf(person: string): Promise<Vault | undefined> {
  const own = await followKey();
  return own?.secret === secretOf(person) ? own : undefined;
}

const copies: NoteStorage = {
  async load(person) {
    const own = await vaultOf(person);
    const found = new Map<string, string>();
    for (const name of [...(own?.names.peek() ?? [])].filter((one) => one.startsWith(COPY))) {
      const plain = await own?.read(name);
      if (plain) found.set(name.slice(COPY.length), textOf(plain));
    }
    return found;
  },
  async put(person, _, key, value) {
    const own = await vaultOf(person);
    if (own === undefined) throw new Error("no vault");
    await (value === undefined ? own.drop((name) => name === COPY + key) : own.write([[COPY + key, utf8(value)]]));
  },
};

/** Where there never was a key, as over plain HTTP, entries stay as `plain` keeps them. */
function sealedOutbox(plain: NoteStorage): NoteStorage {
  // A note that is being written when the key is taken back is still sealed.
  const secrets = new Map<string, string | undefined>();
  const secret = (person: string): string | undefined => secrets.set(person, secretOf(person) ?? secrets.get(person)).get(person);
  return {
    async load(person, tray) {
      const [own, found] = [secret(person), new Map<string, string>()];
      for (const [key, value] of await plain.load(person, tray)) {
        if (!value.startsWith(SEALED)) found.set(key, value);
        else if (own === undefined) throw new Error("the outbox is locked");
        else await unseal(await keyOf(own), key, unpacked(value)).then((opened) => opened && found.set(key, textOf(opened)));
      }
      return found;
    },
    async put(person, tray, key, value) {
      const own = secret(person);
      await plain.put(person, tray, key, own && value !== undefined ? packed(await seal(await keyOf(own), key, utf8(value))) : value);
    },
  };
}

export function sealedStorage(plain: NoteStorage): NoteStorage {
  const trays = { outbox: sealedOutbox(plain), copy: copies };
  // One line for each tray: a slow database must not hold up the outbox.
  const last: Record<Tray, Promise<unknown>> = { outbox: Promise.resolve(), copy: Promise.resolve() };
  const inTurn = <T>(tray: Tray, act: () => Promise<T>): Promise<T> => {
    const done = last[tray].then(act);
    last[tray] = done.catch(() => undefined);
    return done;
  };
  return {
    load: (person, tray) => inTurn(tray, () => trays[tray].load(person, tray)),
    put: (person, tray, key, value) => inTurn(tray, () => trays[tray].put(person, tray, key, value)),
  };
}
