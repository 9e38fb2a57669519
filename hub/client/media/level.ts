/** How loud a microphone hears, and whether it gives a signal at all. */

import { signal } from "@preact/signals";
import { passing } from "../storage.ts";

export const LEVEL_MS = 100;
/** Leaves time to tell the hub and the desk within three seconds. */
export const SILENT_MS = 2_200;
/** Peaks, of 1. Even after noise suppression a quiet room stays above `DEAD`; a voice rises above `SOUND`. */
const DEAD = 0.000_01;
const SOUND = 0.002;
/** The meter spans so many decibels. */
const RANGE = 54;
const WAKING = ["click", "keydown", "visibilitychange"] as const;

export class Level {
  /** From 0 to 1. */
  readonly level = signal(0);
  /** It has heard a sound, and has not been silent since. */
  readonly hears = signal(false);
  readonly silent = signal(false);
  private proven = false;
  private since = 0;

  /** Measures until what it returns is called. */
  follow(track: MediaStreamTrack): () => void {
    this.restart();
    // Kept for the tab: a pause right after a reload or a break is still a pause.
    const key = `nghitruong.heard.${track.getSettings().deviceId}`;
    this.proven = passing.get(key) !== null;
    const forget = this.hears.subscribe((hears) => { if (hears) passing.set(key, "yes"); });
    const stop = measure(track, (peak) => this.take(peak));
    return () => {
      stop();
      forget();
      this.level.value = 0;
      this.hears.value = this.silent.value = false;
    };
  }

  /** Counts silence from now on. */
  restart(): void {
    this.since = performance.now();
    this.silent.value = false;
  }

  private take(peak: number | undefined): void {
    this.level.value = peak ? Math.min(1, Math.max(0, 1 + (20 * Math.log10(peak)) / RANGE)) : 0;
    if (peak === undefined) return this.restart();
    if (peak > SOUND) this.hears.value = this.proven = true;
    // Hiss is a pause once the microphone has heard something; an empty socket never gives more.
    if (this.proven && peak > DEAD) return this.restart();
    if (performance.now() - this.since < SILENT_MS) return;
    this.silent.value = true;
    this.hears.value = false;
  }
}

/** Tells the peak again and again; undefined while the browser lets nothing be measured, which is no silence. */
function measure(track: MediaStreamTrack, tell: (peak: number | undefined) => void): () => void {
  const context = new AudioContext();
  const analyser = new AnalyserNode(context, { fftSize: 4096 });
  const source = context.createMediaStreamSource(new MediaStream([track]));
  source.connect(analyser);
  const samples = new Float32Array(analyser.fftSize);
  const resume = (): void => { if (context.state !== "running") context.resume().catch(() => undefined); };
  const timer = setInterval(() => {
    if (track.muted) return tell(0);
    if (context.state !== "running") return tell(undefined);
    analyser.getFloatTimeDomainData(samples);
    tell(samples.reduce((peak, one) => Math.max(peak, Math.abs(one)), 0));
  }, LEVEL_MS);
  resume();
  for (const event of WAKING) addEventListener(event, resume, true);
  return () => {
    clearInterval(timer);
    for (const event of WAKING) removeEventListener(event, resume, true);
    source.disconnect();
    void context.close();
  };
}
