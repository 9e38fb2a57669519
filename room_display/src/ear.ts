/** Whose voices the wall's players have really just played. */

/** A third of a second, so that nothing is missed between two looks. */
const SAMPLES = 16_384;
const AUDIBLE = 0.001;
/** A breath between two sentences is no silence. */
const HELD_MS = 1_500;
/** What a place plays just after it was turned is still the voice before. */
const TURNING_MS = 500;

/** One place for a voice: told whose it is and whether it is loud, it says whether that voice sounds. */
export class Trace {
  private key = "";
  private turned = 0;
  private loud = -Infinity;

  sounds(key: string, loud: boolean, now: number): boolean {
    if (key !== this.key) [this.key, this.turned, this.loud] = [key, now, -Infinity];
    if (loud && now - this.turned >= TURNING_MS) this.loud = now;
    return key !== "" && now - this.loud < HELD_MS;
  }
}

interface Tap { readonly source: MediaStreamAudioSourceNode; readonly analyser: AnalyserNode }

export class Ear {
  private context: AudioContext | undefined;
  private readonly taps: Tap[] = [];
  private readonly traces: Trace[] = [];
  private readonly samples = new Float32Array(SAMPLES);

  /** To be called when sound is allowed; Safari wants it within the touch. */
  wake(): void {
    this.context ??= new AudioContext({ latencyHint: "playback" });
    if (this.context.state !== "running") this.context.resume().catch(() => undefined);
  }

  /** Of the parties in these players, those that sound. */
  sounding(players: readonly HTMLAudioElement[], keys: readonly string[]): string[] {
    const now = performance.now();
    return keys.filter((key, place) => (this.traces[place] ??= new Trace()).sounds(key, key !== "" && this.loud(players[place], place), now));
  }

  private loud(player: HTMLAudioElement | undefined, place: number): boolean {
    if (player === undefined || player.paused || player.muted || player.readyState < player.HAVE_CURRENT_DATA) return false;
    if (this.context?.state !== "running" || !(player.srcObject instanceof MediaStream)) return false;
    this.tap(this.context, player.srcObject, place).analyser.getFloatTimeDomainData(this.samples);
    return this.samples.some((sample) => sample > AUDIBLE);
  }

  private tap(context: AudioContext, stream: MediaStream, place: number): Tap {
    const before = this.taps[place];
    if (before?.source.mediaStream === stream) return before;
    before?.source.disconnect();
    const made = { source: context.createMediaStreamSource(stream), analyser: new AnalyserNode(context, { fftSize: SAMPLES }) };
    made.source.connect(made.analyser);
    this.taps[place] = made;
    return made;
  }
}
