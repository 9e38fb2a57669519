/** The store of unsent entries for a page's scripts. Like `fetch`, it holds its answers while the page is covered. */

import { uncovered } from "../owner/covered.ts";
import * as store from "../owner/unsent-store.ts";

function held<Args extends unknown[], T>(call: (...args: Args) => Promise<T>): (...args: Args) => Promise<T> {
  return async (...args) => {
    try {
      return await call(...args);
    } finally {
      await uncovered();
    }
  };
}

export const everything = held(store.everything);
export const write = held(store.write);
export const forget = held(store.forget);
