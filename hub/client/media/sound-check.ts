/** Trying the loudspeaker with a chime, and the microphone with one's own words. */

import { pageLoudspeaker } from "./loudspeaker.ts";

const RECORD_MS = 4_000;
const SLACK_MS = 2_000;
const NOTES_HZ = [523, 659, 784, 1047];
const NOTE_S = 0.4;

function until(target: EventTarget, event: string, mostMs: number): Promise<unknown> {
  return new Promise((done) => {
    target.addEventListener(event, done);
    setTimeout(done, mostMs);
  });
}

async function play(player: HTMLAudioElement, over: Promise<unknown>): Promise<void> {
  const stop = pageLoudspeaker().route(player);
  player.play().catch(() => undefined); // hearing nothing is the test's answer
  await over;
  player.pause();
  stop();
}

/** Goes through a player, as the meeting's sound does. */
export async function playChime(): Promise<void> {
  const context = new AudioContext();
  const out = context.createMediaStreamDestination();
  const tone = new OscillatorNode(context);
  const volume = new GainNode(context, { gain: 0 });
  tone.connect(volume).connect(out);
  NOTES_HZ.forEach((hertz, at) => {
    const begins = context.currentTime + (at + 0.5) * NOTE_S;
    tone.frequency.setValueAtTime(hertz, begins);
    volume.gain.setTargetAtTime(0.3, begins, 0.01).setTargetAtTime(0, begins + NOTE_S / 4, NOTE_S / 3);
  });
  const seconds = (NOTES_HZ.length + 1) * NOTE_S;
  tone.start();
  tone.stop(context.currentTime + seconds);
  await play(Object.assign(new Audio(), { srcObject: out.stream }), until(tone, "ended", seconds * 1000 + SLACK_MS));
  void context.close();
}

/** Records a few words and plays them back; calls `stage` with what happens. */
export async function hearMyself(track: MediaStreamTrack, stage: (now: "speak" | "play" | undefined) => void): Promise<void> {
  const recorder = new MediaRecorder(new MediaStream([track]));
  const parts: Blob[] = [];
  recorder.ondataavailable = ({ data }) => parts.push(data);
  stage("speak");
  recorder.start();
  await until(recorder, "stop", RECORD_MS);
  if (recorder.state === "inactive") return stage(undefined); // the microphone went meanwhile
  recorder.stop();
  await until(recorder, "stop", SLACK_MS);
  stage("play");
  const player = new Audio(URL.createObjectURL(new Blob(parts, { type: parts[0]?.type ?? "" })));
  await play(player, until(player, "ended", RECORD_MS + SLACK_MS));
  URL.revokeObjectURL(player.src);
  stage(undefined);
}
