"""Remember that this machine had a virus scanner, whose socket goes away when it stops.

The note is a file beside the data, which no backup holds. Processes with folders of their own read
each other's notes, and the newest counts.
"""

import time
from contextlib import suppress
from pathlib import Path

from msgspec import DecodeError, Struct, json

from hub.auth.keys import write_private
from hub.settings import Settings

FILE = "virus-scanner.json"
MACHINE_ID = Path("/etc/machine-id")


class Note(Struct, frozen=True):
    is_installed: bool
    at: int = 0  # nanoseconds
    machine: str = ""  # a data folder may be copied to another


def is_expected(settings: Settings) -> bool:
    return _newest(settings).is_installed


def note_seen(settings: Settings) -> None:
    """Remember the scanner. A full disk must not stop a scan."""
    if not is_expected(settings):
        with suppress(OSError):
            _write(settings, _province_folder(settings) or settings.data_dir, is_installed=True)


def note_removed(settings: Settings) -> None:
    """Stop expecting the scanner until it is seen again. In a province, only for this council."""
    _write(settings, settings.data_dir, is_installed=False)


def _write(settings: Settings, folder: Path, *, is_installed: bool) -> None:
    at = max(time.time_ns(), _newest(settings).at + 1)  # the clock may have been set back
    write_private(folder / FILE, json.encode(Note(is_installed, at, _machine())))


def _newest(settings: Settings) -> Note:
    data = settings.data_dir.absolute()
    files = {data / FILE}
    if settings.database_url:  # a cluster's hubs and portal have their folders side by side
        with suppress(OSError):
            files.update(data.parent.glob(f"*/{FILE}"))
    if province := _province_folder(settings):
        files.add(province / FILE)
    notes = [note for note in map(_read, files) if note and note.machine in ("", _machine())]
    return max(notes, key=lambda note: note.at, default=Note(is_installed=False))


def _read(file: Path) -> Note | None:
    try:
        return json.decode(file.read_bytes(), type=Note)
    except FileNotFoundError, NotADirectoryError:
        return None
    except OSError, DecodeError:  # only a scanner that was seen leads to a note
        return Note(is_installed=True)


def _province_folder(settings: Settings) -> Path | None:
    """Return the top folder of a province's server, or None if the council is not on one.

    It lies above `councils/NAME/data`. A note there also reaches new and stopped councils.
    """
    above = settings.data_dir.absolute().parent.parent
    return above.parent if settings.on_province_server and above.name == "councils" else None


def _machine() -> str:
    """Return this machine's id, or "" if it has none."""
    with suppress(OSError):
        return MACHINE_ID.read_text("ascii", "replace").strip()
    return ""
