/** Every word on a screen comes from here: the catalogues in the language the screen speaks. */

import { signal } from "@preact/signals";
import enWords from "../catalogue/en/words.json" with { type: "json" };
import viWords from "../catalogue/vi/words.json" with { type: "json" };
import { language } from "./theme.ts";

export type Values = Readonly<Record<string, string | number>>;
type Texts = Readonly<Record<string, string>>;
export type Rewording = (language: "vi" | "en", key: string, pattern: string) => string;

/** Set while the screen shows a body's meeting. */
export const rewording = signal<Rewording | undefined>(undefined);

let wordingRecord = false;

/** Words a title, reason or message that is sent to the hub: the record is Vietnamese, whatever the screen speaks. */
export function forRecord(word: () => string): string {
  const before = wordingRecord;
  wordingRecord = true;
  try {
    return word();
  } finally {
    wordingRecord = before;
  }
}

/**
 * Replaces each `{name}`; one without a value stays visible, so that nobody misses it.
 * `{name:item|items}` becomes the singular if the value is 1 or "1", otherwise the plural.
 */
export function fill(pattern: string, values: Values): string {
  return pattern
    .replace(/\{(\w+):([^{}|]*)\|([^{}|]*)\}/gu, (_, name: string, one: string, other: string) =>
      String(values[name]) === "1" ? one : other)
    .replace(/\{(\w+)\}/gu, (place, name: string) => String(values[name] ?? place));
}

/**
 * The texts of some areas in both languages. The keys are those of the Vietnamese files: a key that is missing
 * there, or in English, does not compile. A screen makes its own for its areas and shares `text` for the common words.
 */
export function catalogue<V extends Texts>(vi: V, en: { readonly [K in keyof V]: string }) {
  const texts = { vi, en };
  return (key: keyof V & string, values: Values = {}): string => {
    const spoken = wordingRecord ? "vi" : language.value;
    const pattern = texts[spoken][key] ?? key;
    return fill(rewording.value?.(spoken, key, pattern) ?? pattern, values);
  };
}

export const text = catalogue(viWords, enWords);

/** A key of the common words. */
export type Word = keyof typeof viWords;
