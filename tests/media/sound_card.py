"""A machine's sound, by a PulseAudio of its own: devices come and go, loudspeakers are heard."""

import asyncio
import os
import wave
from array import array
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from math import pi, sin
from pathlib import Path
from socket import AF_UNIX, socket

from tests.faults.play import until
from tests.support.machine import require
from tests.support.pace import PATIENCE
from tests.support.places import tool

MICROPHONE, LOUDSPEAKER = "Microphone", "Loudspeaker"
VOICE = "voice.wav"
RATE, AUDIBLE = 8000, 300  # of 32,767
FORM = "--format=s16le", f"--rate={RATE}", "--channels=1", "--latency-msec=100"


class SoundCard:
    """Devices go by one word, which the browser shows as their label."""

    def __init__(self, path: Path) -> None:
        self.server = f"unix:{path}"
        self._modules: dict[str, str] = {}

    def _control(self, *words: str) -> str:
        return tool("pactl", "-s", self.server, *words).strip()

    def _load(self, name: str, *words: str) -> None:
        self._modules[name] = self._control("load-module", *words)

    def plug_loudspeaker(self, name: str) -> None:
        label = f"sink_properties=device.description={name}"
        self._load(name, "module-null-sink", f"sink_name={name}", "norewinds=1", label)

    def plug_microphone(self, name: str) -> None:
        """Plug in a microphone before which somebody talks without end."""
        label = f"source_properties=device.description={name}"
        self._load(name, "module-remap-source", "master=air.monitor", f"source_name={name}", label)

    def unplug(self, name: str) -> None:
        self._control("unload-module", self._modules.pop(name))

    def switch(self, microphone: str, *, on: bool) -> None:
        """Move the switch on a microphone."""
        self._control("set-source-mute", microphone, str(int(not on)))

    async def falls_silent(self, loudspeaker: str = LOUDSPEAKER) -> None:
        """Wait for a whole second without a sound."""
        async with asyncio.timeout(PATIENCE):
            while await self.sounds(loudspeaker, seconds=1):
                pass

    def is_recorded(self) -> bool:
        """Say whether a browser holds any microphone open."""
        return "chrom" in self._control("list", "source-outputs").lower()

    @asynccontextmanager
    async def quiet_room(self) -> AsyncIterator[None]:
        """Let whoever talks pause: microphones hear only a hiss, 77 dB below full scale."""
        inputs = self._control("list", "sink-inputs").split("Sink Input #")
        (talk,) = (one.split()[0] for one in inputs if VOICE in one)
        hiss = "--volume=4096", "/dev/urandom"
        async with _running("pacat", "-s", self.server, "-d", "air", *FORM, *hiss):
            self._control("set-sink-input-mute", talk, "1")
            yield
            self._control("set-sink-input-mute", talk, "0")

    async def sounds(self, loudspeaker: str = LOUDSPEAKER, seconds: float = PATIENCE) -> bool:
        """Say whether a loudspeaker gives a sound within so many seconds of listening."""
        async with _running(
            "parec", "-s", self.server, "-d", f"{loudspeaker}.monitor", *FORM
        ) as ear:
            for _tenth in range(round(seconds * 10)):
                piece = await asyncio.wait_for(ear.readexactly(RATE // 5), PATIENCE)
                if max(array("h", piece)) > AUDIBLE:
                    return True
        return False


@asynccontextmanager
async def _running(*command: str, **env: str) -> AsyncIterator[asyncio.StreamReader]:
    process = await asyncio.create_subprocess_exec(
        *command, stdout=asyncio.subprocess.PIPE, env=os.environ | env
    )
    assert process.stdout is not None
    try:
        yield process.stdout
    finally:
        if process.returncode is None:
            process.terminate()
        await asyncio.wait_for(process.communicate(), PATIENCE)


def _listens(path: Path) -> bool:
    with socket(AF_UNIX) as knock:
        return knock.connect_ex(str(path)) == 0


def _babble(file: Path) -> Path:
    """Write syllables of a gliding voice: a steady tone is what browsers take for noise."""
    moments = (n / RATE for n in range(2 * RATE))
    phases = ((max(0, sin(6 * pi * t)), 2 * pi * 160 * t + 25 * sin(3 * pi * t)) for t in moments)
    sound = (swell * sum(sin(k * phase) / k for k in range(1, 9)) for swell, phase in phases)
    with wave.open(str(file), "wb") as written:
        written.setparams((1, 2, RATE, 0, "NONE", ""))
        written.writeframes(array("h", (int(9000 * one) for one in sound)).tobytes() * 300)
    return file


@asynccontextmanager
async def sound_card(folder: Path) -> AsyncIterator[SoundCard]:
    """Give a card with one microphone and one loudspeaker."""
    require("pulseaudio")
    path = folder / "sound.sock"
    door = f"module-native-protocol-unix auth-anonymous=1 socket={path}"
    alone = "-n", "--exit-idle-time=-1", "--use-pid-file=no", "--log-level=error", "--disable-shm"
    async with _running(
        "pulseaudio", *alone, "-L", door, HOME=str(folder), XDG_RUNTIME_DIR=str(folder)
    ):
        await until(lambda: _listens(path), PATIENCE)
        card = SoundCard(path)
        card.plug_loudspeaker(LOUDSPEAKER)
        card.plug_loudspeaker("air")  # what is played here is what microphones hear
        card.plug_microphone(MICROPHONE)
        voice = str(_babble(folder / VOICE))
        async with _running("paplay", "-s", card.server, "-d", "air", "--latency-msec=200", voice):
            yield card
