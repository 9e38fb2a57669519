/** Full screen and the floating window, where the browser has them. */

import { signal } from "@preact/signals";

export const fullScreen = signal(false);
export const floating = signal(false);

export function watchDisplay(): void {
  const look = (): void => {
    fullScreen.value = Boolean(document.fullscreenElement);
    floating.value = Boolean(document.pictureInPictureElement);
  };
  for (const change of ["fullscreenchange", "enterpictureinpicture", "leavepictureinpicture"]) document.addEventListener(change, look, true);
}

export const canFill = (): boolean => Boolean(document.fullscreenEnabled);
export const canFloat = (): boolean => Boolean(document.pictureInPictureEnabled);

/** The whole page, not the picture alone: a vote and the chair's call must still be seen. */
export function toggleFullScreen(): Promise<void> {
  return fullScreen.peek() ? document.exitFullscreen() : document.documentElement.requestFullscreen();
}

export async function toggleFloating(): Promise<void> {
  if (floating.peek()) return stopFloating();
  const film = document.querySelector<HTMLVideoElement>(".af-tile.staged video:not(.dark)");
  if (film === null) throw new Error("no picture");
  await film.requestPictureInPicture();
}

export function stopFloating(): void {
  floating.value = false;
  // It fails only where the window is gone already.
  if (document.pictureInPictureElement) document.exitPictureInPicture().catch(() => undefined);
}
