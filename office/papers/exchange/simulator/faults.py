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
    silent: bool = False  # nothing is done or answered until the caller hangs up
    proxy_page: bool = False  # nothing is done, and the answer is HTML with status 502
    proxy_page_200: bool = False  # the same with status 200
    empty_answers: bool = False  # the work is done, and the answer has no body
    cut_answers: bool = False  # the work is done, and the answer breaks off halfway
    only: str = ""  # the one operation that has the faults, such as "getEdoc" or "token"
    # The others need one of the real protocols.
    refuse: bool = False  # the answer is FAIL
    repeat: bool = False  # settled packages stay in the received list
    refuse_repeats: bool = False  # a new document, or a status other than 05, is taken only once
    expire_tokens: bool = False  # a gateway's token serves for one call
    variants: bool = False  # codes as text, FAIL with status 500, missing fields, short pages
    broken: tuple[str, ...] = ()  # the ids of packages that are listed but cannot be fetched

    def of(self, operation: str) -> Faults:
        return self if self.only in ("", operation) else Faults()


def faults_in(folder: Path) -> Faults:
    try:
        return msgspec.json.decode((folder / FILE).read_bytes(), type=Faults)
    except FileNotFoundError:
        return Faults()


def set_faults(folder: Path, faults: Faults) -> None:
    FolderStore(folder).put(FILE, BytesIO(msgspec.json.encode(faults)))
