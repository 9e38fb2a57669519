/** Reads the open document aloud, paragraph by paragraph. Only a voice on the device: another would send the text away. */

import { type ReadonlySignal, type Signal, computed, effect, signal } from "@preact/signals";
import { boxOf } from "../../../hub/client/documents/lines.ts";
import type { Paragraph } from "../../../hub/client/documents/shelf.ts";
import type { Place, Reader } from "./reader.ts";

export type AloudState = "off" | "asking" | "speaking" | "no_voice" | "failed";

export interface Aloud {
  readonly state: ReadonlySignal<AloudState>;
  /** The paragraph being read. */
  readonly heard: ReadonlySignal<{ readonly page: number; readonly words: Paragraph } | undefined>;
  /** While a sitting runs, it first asks about earphones. */
  readonly asksFirst: Signal<boolean>;
  begin(): Promise<void>;
  /** The earphones are in. */
  confirm(): void;
  stop(): void;
}

const VOICES_MS = 1500;
/** Of the page's height, kept above the paragraph being read. */
const MARGIN = 200;

export function localVoice<V extends { lang: string; localService: boolean }>(voices: readonly V[]): V | undefined {
  return voices.find(({ lang, localService }) => localService && /^vie?([-_]|$)/iu.test(lang));
}

/** Browsers list their voices some time after the first question. */
async function findVoice(): Promise<SpeechSynthesisVoice | undefined> {
  if (!("speechSynthesis" in globalThis)) return undefined;
  if (speechSynthesis.getVoices().length === 0) await new Promise((listed) => setTimeout(listed, VOICES_MS));
  return localVoice(speechSynthesis.getVoices());
}

function speak(words: Paragraph, voice: SpeechSynthesisVoice): Promise<unknown> {
  const utterance = new SpeechSynthesisUtterance(words.map(([text]) => text).join(" "));
  Object.assign(utterance, { voice, lang: voice.lang });
  return new Promise((ended, failed) => {
    Object.assign(utterance, { onend: ended, onerror: failed });
    speechSynthesis.speak(utterance);
  });
}

/** The paragraphs from a place to the end of its version. */
async function* paragraphsFrom(reader: Reader, { version, page: first, y }: Place) {
  const { pages } = await reader.source.version(version);
  for (let page = first; page <= pages.length; page++) {
    for (const words of await reader.source.words(version, page)) {
      const [, top, , height] = boxOf(words);
      if (words.length > 0 && (page > first || top + height > y)) yield { page, words, top };
    }
  }
}

export function createAloud(reader: Reader): Aloud {
  const state = signal<AloudState>("off");
  const heard = signal<Aloud["heard"]["value"]>(undefined);
  const asksFirst = signal(true);
  let voice: SpeechSynthesisVoice | undefined;
  let run = 0;
  const end = (as: AloudState): void => {
    run += 1;
    if (state.peek() === "speaking") speechSynthesis.cancel();
    heard.value = undefined;
    state.value = as;
  };
  const read = async (place: Place, by: SpeechSynthesisVoice, mine: number): Promise<void> => {
    state.value = "speaking";
    for await (const { page, words, top } of paragraphsFrom(reader, place)) {
      if (mine !== run) return;
      heard.value = { page, words };
      reader.show(place.version, page, Math.max(0, top - MARGIN));
      await speak(words, by);
    }
  };
  const confirm = (): void => {
    const place = reader.place.peek();
    if (place === undefined || voice === undefined) return;
    // The voice turns the pages from here on, so nobody else may.
    reader.turn(place.page, place.y);
    const mine = ++run;
    void read(place, voice, mine).then(() => "off" as const, () => "failed" as const).then((as) => mine === run && end(as));
  };
  const begin = async (): Promise<void> => {
    const mine = ++run;
    voice = await findVoice();
    if (mine !== run) return;
    if (voice === undefined || asksFirst.peek()) end(voice ? "asking" : "no_voice");
    else confirm();
  };
  const stop = (): void => end("off");
  stopWhenLeft(reader, stop);
  return { state, heard, asksFirst, begin, confirm, stop };
}

function stopWhenLeft(reader: Reader, stop: () => void): void {
  const version = computed(() => reader.place.value?.version);
  reader.onHand((did) => did === "turn" && stop());
  effect(() => {
    void [version.value, reader.covered.value, reader.searching.value];
    stop();
  });
}
