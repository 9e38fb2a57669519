"""What the simulator does wrong on purpose. It is a file, so another process can change it."""

from io import BytesIO
from pathlib import Path

import msgspec
from msgspec import Struct

from office.kit.files.store import FolderStore

FILE = "faults.json"


class Faults(Struct, frozen=True, kw_only=True):
    away: bool = False
    duplicate: bool = False  # each package is delivered twice, under two ids
    reorder: bool = False  # the newest is listed first
    lose_answers: bool = False  # a package is taken, but its sender is not told


def faults_in(folder: Path) -> Faults:
    try:
        return msgspec.json.decode((folder / FILE).read_bytes(), type=Faults)
    except FileNotFoundError:
        return Faults()


def set_faults(folder: Path, faults: Faults) -> None:
    FolderStore(folder).put(FILE, BytesIO(msgspec.json.encode(faults)))
