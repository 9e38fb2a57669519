/** The browser's two storages, for pages that need no signals. */

/** Storage may be full or switched off on a locked-down tablet: then nothing is remembered, and nothing breaks. */
export interface Memory {
  get(key: string): string | null;
  /** Without a value the key is forgotten. */
  set(key: string, value: string | undefined): void;
}

function guarded(open: () => Storage): Memory {
  return {
    get(key) {
      try {
        return open().getItem(key);
      } catch {
        return null;
      }
    },
    set(key, value) {
      try {
        if (value === undefined) open().removeItem(key);
        else open().setItem(key, value);
      } catch {
        // What was to be remembered holds until the page closes.
      }
    },
  };
}

/** Kept by the browser for this site. */
export const lasting: Memory = guarded(() => localStorage);
/** Kept for this tab until it is closed. */
export const passing: Memory = guarded(() => sessionStorage);

/** Returns the keys in `lasting` that start with `prefix`. */
export function lastingKeys(prefix: string): string[] {
  try {
    return Object.keys(localStorage).filter((key) => key.startsWith(prefix));
  } catch {
    return []; // storage is switched off
  }
}
