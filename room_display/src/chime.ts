/** Sounds that the wall makes itself, as files: they go through the same kind of player as a voice. */

const RATE = 16_000;
const NOTE = RATE / 2;
const HEADER = 44;
const LOUDEST = 12_000;

/** A WAV file of these notes (Hz), half a second each, struck and fading; 0 is a rest. */
export function wave(notes: readonly number[]): ArrayBuffer {
  const size = notes.length * NOTE * 2;
  const file = new ArrayBuffer(HEADER + size);
  const view = new DataView(file);
  const pcmMono = 0x0001_0001;
  const sixteenBits = 0x0010_0002;
  ["RIFF", HEADER - 8 + size, "WAVE", "fmt ", 16, pcmMono, RATE, RATE * 2, sixteenBits, "data", size].forEach((field, at) => {
    if (typeof field === "string") new Uint8Array(file).set(new TextEncoder().encode(field), at * 4);
    else view.setUint32(at * 4, field, true);
  });
  notes.forEach((hertz, note) => {
    for (let at = 0; at < NOTE; at += 1) {
      const sample = LOUDEST * (1 - at / NOTE) * Math.sin((2 * Math.PI * hertz * at) / RATE);
      view.setInt16(HEADER + (note * NOTE + at) * 2, sample, true);
    }
  });
  return file;
}

/** Returns how to play these notes, which says at once whether the browser allows it. */
export function chime(notes: readonly number[]): () => boolean {
  const player = new Audio(URL.createObjectURL(new Blob([wave(notes)], { type: "audio/wav" })));
  return () => {
    // A refused player stays paused. The promise may stay pending, in a hidden tab for ever.
    player.play().catch(() => undefined);
    return !player.paused;
  };
}
