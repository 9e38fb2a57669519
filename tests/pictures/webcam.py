"""The demonstration's drawn delegate and her voice, as the browser's camera and microphone."""

import wave
from pathlib import Path

from nghitruong.demo.afar import voice
from nghitruong.demo.afar.pictures import Pose, draw_picture
from nghitruong.demo.afar.reels import PITCHES

# Chromium calls this camera by the path of its file, which no reader's camera has.
NAMED = """for (const { prototype } of [window.MediaDeviceInfo, MediaStreamTrack].filter(Boolean)) {
  const { get } = Object.getOwnPropertyDescriptor(prototype, 'label');
  Object.defineProperty(prototype, 'label', {
    get() { return get.call(this).replace(/.*\\.mjpeg$/, 'USB Camera'); },
  });
}"""


def switches(folder: Path) -> tuple[str, ...]:
    """Write picture and sound into a folder; return what makes Chromium use them."""
    picture, sound = folder / "camera.mjpeg", folder / "microphone.wav"
    draw_picture("home", Pose(0, mouth=0, blinks=False)).convert("RGB").save(
        picture, "JPEG", quality=95
    )
    with wave.open(str(sound), "wb") as file:
        file.setparams((1, 2, voice.RATE, 0, "NONE", ""))
        file.writeframes(voice.greeting(PITCHES["home"]).tobytes())
    return (
        "--use-fake-device-for-media-stream",
        f"--use-file-for-fake-video-capture={picture}",
        f"--use-file-for-fake-audio-capture={sound}",
    )
