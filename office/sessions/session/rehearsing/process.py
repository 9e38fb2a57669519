"""Runs `nghitruong rehearse` as a process beside the hub, and reads its state from files."""

import os
import re
import subprocess
import sys
from contextlib import suppress
from pathlib import Path
from threading import Lock

import msgspec
from msgspec import Struct

from hub.errors import UserError
from hub.locks import try_lock
from hub.settings import Settings
from office.kit.processes import start_background

LOG_FILE, ANSWER, REPORT = "told.txt", "answer.json", "report.pdf"
_LINK = re.compile(r"https?://\S+/in/\S+")


class Outcome(Struct, frozen=True):
    verdict: str
    reasons: tuple[str, ...]


class RehearsalStatus(Struct, frozen=True):
    running: bool = False
    link: str = ""
    said: str = ""
    at: int = 0
    outcome: Outcome | None = None


def folder_of(settings: Settings) -> Path:
    """Return where the office's rehearsals are kept: a service may write nowhere else."""
    return settings.data_dir / "rehearsal"


class Rehearsals:
    """Runs one rehearsal at a time. Its process holds a lock on the log file until it ends."""

    def __init__(self) -> None:
        self._process: subprocess.Popen[bytes] | None = None
        self._file_access = Lock()  # reading the status also locks the file for a moment

    def start(self, settings: Settings, language: str, port: int, tablets: int) -> None:
        folder = folder_of(settings)
        folder.mkdir(mode=0o700, exist_ok=True)
        with self._file_access, (folder / LOG_FILE).open("ab") as log_file:
            if not try_lock(log_file.fileno()):
                return
            log_file.truncate(0)
            with (folder / ANSWER).open("wb") as answer:
                self._process = start_background(
                    _command(settings, port, tablets),
                    _environment(settings, language),
                    stdout=answer,
                    stderr=log_file,
                )

    def stop(self) -> None:
        """Terminate the rehearsal that this hub started. Its report says that it is incomplete."""
        if self._process is None:
            raise UserError("office.rehearsal_elsewhere")
        self._process.terminate()

    def standing(self, settings: Settings) -> RehearsalStatus:
        file = folder_of(settings) / LOG_FILE
        if not file.exists():
            return RehearsalStatus()
        with self._file_access, file.open("rb") as log_file:
            running = not try_lock(log_file.fileno())
            text = log_file.read().decode(errors="replace")
        link, outcome = _LINK.search(text), None
        with suppress(OSError, msgspec.DecodeError):
            outcome = msgspec.json.decode(file.with_name(ANSWER).read_bytes(), type=Outcome)
        lines = _LINK.split(text)[-1].splitlines()
        # Lines of JSON are the log of the rehearsed hub.
        last = next((line.strip() for line in reversed(lines) if line and line[0] != "{"), "")
        at = file.stat().st_mtime_ns // 1000
        return RehearsalStatus(running, link[0] if link else "", last, at, outcome)


def _command(settings: Settings, port: int, tablets: int) -> list[str]:
    folder = folder_of(settings)
    places = {"data": folder / "data", "real": settings.data_dir, "report": folder / REPORT}
    options = {**places, "host": settings.host, "port": port, "tablets": tablets}
    typed = (f"--{name}={value}" for name, value in options.items())
    return [sys.executable, "-m", "nghitruong", "rehearse", "--json", *typed]


def _environment(settings: Settings, language: str) -> dict[str, str]:
    """Return the rehearsal's environment: the hub's, with media, recordings and edges off."""
    overrides = {"LANGUAGE": language, "TLS": str(settings.tls).lower(), "LOGS": "json"}
    overrides |= {"MEDIA": "off", "RECORDINGS_AT": "", "EDGES": "false"}
    return os.environ | {f"NGHITRUONG_{name}": value for name, value in overrides.items()}
