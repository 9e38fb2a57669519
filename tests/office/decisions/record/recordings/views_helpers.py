"""What `test_views.py` shares with other tests."""

import json
import subprocess
import time
from collections.abc import Callable
from pathlib import Path

from tests.hub.forked import run_command
from tests.media.clips.tones import Recording
from tests.office.secretariat import ONE, Secretariat

PAGE = f"{ONE}/recordings"
B1 = f"{PAGE}/B1"


def until(told: Callable[[], object], seconds: float = 90) -> None:
    """Wait until something holds."""
    deadline = time.monotonic() + seconds
    while not told():
        assert time.monotonic() < deadline
        time.sleep(0.05)


def make(office: Secretariat, *more: str) -> subprocess.CompletedProcess[str]:
    return run_command(
        "recordings", "make", "--data", office.hub.data, *more, **office.hub.environment
    )


def clips(recording: Recording) -> dict[str, Path]:
    """Return the MP3 of each clip, in the order of the page."""
    wanted = json.loads((recording.made / "plan.json").read_bytes())["wanted"]
    names = [f"{one['subject']}-{one['of']}" for one in wanted]
    return {name: recording.made / f"{name}.mp3" for name in names}
