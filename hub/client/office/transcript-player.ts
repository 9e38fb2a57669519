/** Plays the sound of a speech, with its video and waveform. */

const BACK_SECONDS = 5;
const MAX_DRIFT_SECONDS = 0.4;

export interface Player {
  playFrom(second: number, until?: number): void;
  back(): void;
  toggle(): void;
  pause(): void;
  isPlaying(): boolean;
}

function start(media: HTMLMediaElement): void {
  // A pause rejects a pending play. Real failures raise the `error` event.
  media.play().catch(() => null);
}

function syncVideo(video: HTMLVideoElement, audio: HTMLAudioElement): void {
  const wanted = Number(video.dataset["from"]) + audio.currentTime;
  if (!video.seeking && Math.abs(video.currentTime - wanted) > MAX_DRIFT_SECONDS) video.currentTime = wanted;
  video.playbackRate = audio.playbackRate;
  if (audio.paused) video.pause();
  else if (video.paused && !video.ended) start(video);
}

function draw(root: HTMLElement, audio: HTMLAudioElement): void {
  const now = audio.currentTime;
  const button = root.querySelector<HTMLElement>('[data-do="play"]');
  if (button) button.textContent = button.dataset[audio.paused ? "play" : "pause"] ?? "";
  root
    .querySelector("[data-now]")
    ?.replaceChildren(`${Math.floor(now / 60)}:${String(Math.floor(now % 60)).padStart(2, "0")}`);
  root.querySelector("#heard rect")?.setAttribute("width", `${(100 * now) / Number(root.dataset["length"])}%`);
  const video = root.querySelector("video");
  if (video) syncVideo(video, audio);
}

function setUpControls(root: HTMLElement, audio: HTMLAudioElement, player: Player): void {
  audio.controls = false;
  root.querySelector(".deck")?.removeAttribute("hidden");
  root.querySelector('[data-do="back"]')?.addEventListener("click", () => player.back());
  root.querySelector('[data-do="play"]')?.addEventListener("click", () => player.toggle());
  const slow = root.querySelector('[data-do="slow"]');
  slow?.addEventListener("click", () => {
    audio.playbackRate = audio.playbackRate === 1 ? 0.8 : 1;
    slow.setAttribute("aria-pressed", String(audio.playbackRate !== 1));
  });
  const outline = root.querySelector<SVGElement>(".outline");
  outline?.addEventListener("click", ({ offsetX }) =>
    player.playFrom((Number(root.dataset["length"]) * offsetX) / outline.clientWidth),
  );
  audio.addEventListener("error", () => root.querySelector("[data-unplayable]")?.removeAttribute("hidden"));
  for (const type of ["timeupdate", "playing", "pause"]) audio.addEventListener(type, () => draw(root, audio));
}

/** Returns null if the speech has no sound. `onTime` is called while it plays. */
export function setUpPlayer(initial: number, onTime: (second: number) => void): Player | null {
  const root = document.querySelector<HTMLElement>(".player");
  const audio = root?.querySelector("audio");
  if (!root || !audio) return null;
  let stopAt = Infinity;
  let queued: [number, number] | null = null;
  const player: Player = {
    playFrom(second, until = Infinity) {
      // Chromium can stall for good when seeks overlap, as after a few quick presses of a key.
      queued = audio.seeking ? [second, until] : null;
      if (queued) return;
      audio.currentTime = Math.max(0, second);
      stopAt = until;
      start(audio);
    },
    back: () => player.playFrom(audio.currentTime - BACK_SECONDS),
    toggle: () => (audio.paused ? player.playFrom(audio.ended ? 0 : audio.currentTime) : player.pause()),
    pause() {
      queued = null;
      audio.pause();
    },
    isPlaying: () => !audio.paused,
  };
  setUpControls(root, audio, player);
  // The office plays one thing at a time, but this video belongs to this sound.
  addEventListener("play", (event) => event.stopPropagation(), true);
  // Syllables follow each other faster than `timeupdate`.
  setInterval(() => {
    if (audio.currentTime >= stopAt) audio.pause();
    if (!audio.paused) onTime(audio.currentTime);
  }, 80);
  audio.addEventListener("pause", () => {
    if (audio.paused) stopAt = Infinity;
  });
  audio.addEventListener("seeked", () => {
    if (queued) player.playFrom(...queued);
  });
  audio.currentTime = initial;
  draw(root, audio);
  return player;
}
